{{- $name := include "paddock.name" . -}}
# The servers read this list while they run, and change the members of the ensemble to match it.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-members
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "paddock.labels" . | nindent 4 }}
data:
  {{- /* Curator connects to the client ports in these lines, which must take it neither from TLS to plain text, nor from outside the cluster to names that exist only inside. */}}
  {{- $publishesPort := and (not .Values.tls.secretName) (eq .Values.service.type "ClusterIP") }}
  servers.cfg: |
    {{- range $pod := until (int .Values.replicaCount) }}
    server.{{ add1 $pod }}={{ $name }}-{{ $pod }}.{{ $name }}-servers.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}:2888:3888{{ if $publishesPort }};2181{{ end }}
    {{- end }}
