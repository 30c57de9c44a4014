{{/* Kubernetes appends eleven characters to this name in a label of the pods, which may have 63. */}}
{{- define "paddock.name" -}}
{{- $release := ternary .Release.Name (printf "%s-paddock" .Release.Name) (contains "paddock" .Release.Name) -}}
{{- default $release .Values.fullnameOverride | trunc 52 | trimSuffix "-" -}}
{{- end -}}

{{- define "paddock.selector" -}}
app.kubernetes.io/name: paddock
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "paddock.labels" -}}
{{ include "paddock.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end -}}

{{- define "paddock.hasPlainPort" -}}
{{- if or (not .Values.tls.secretName) .Values.tls.plainClientPort }}true{{ end -}}
{{- end -}}

{{/* The ports of the service for clients, as a map from name to number. */}}
{{- define "paddock.clientPorts" -}}
{{- if include "paddock.hasPlainPort" . }}
client: 2181
{{- end }}
{{- if .Values.tls.secretName }}
client-tls: 2281
{{- end }}
{{- if .Values.httpApi.enabled }}
http: 8080
{{- end }}
{{- end -}}

{{/* The variables with which the shell and zkCli.sh use the pod's TLS. The certificate does not name localhost. */}}
{{- define "paddock.shellEnv" -}}
{{- if .Values.tls.secretName }}
CLIENT_JVMFLAGS: >-
  -Dzookeeper.ssl.keyStore.location=/conf/keys.pem
  -Dzookeeper.ssl.trustStore.location=/tls/ca.crt
  -Dzookeeper.ssl.trustStore.type=PEM
{{- if not .Values.tls.plainClientPort }}
  -Dzookeeper.client.secure=true
  -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
PADDOCK_SERVERS: $(POD_NAME).{{ include "paddock.name" . }}-servers.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:2281
{{- end }}
{{- end }}
{{- end -}}

{{/* Nothing here may depend on replicaCount, because a change of this text restarts the servers. */}}
{{- define "paddock.zooCfg" -}}
dataDir=/data
{{- if .Values.storage.logVolume.enabled }}
dataLogDir=/datalog
{{- end }}
dynamicConfigFile=/members/servers.cfg
standaloneEnabled=false
quorumListenOnAllIPs=true
paddock.clusterName={{ default (printf "%s.%s" (include "paddock.name" .) .Release.Namespace) .Values.ensembleName }}
paddock.newEnsembleNeedsAll=true
paddock.stopWaitSeconds={{ int .Values.stopWaitSeconds }}
{{- if .Values.stopWaitSeconds }}
paddock.stopKeepsQuorum=true
{{- end }}
metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
metricsProvider.httpPort=7000
{{- if include "paddock.hasPlainPort" . }}
clientPort=2181
{{- end }}
{{- if .Values.tls.secretName }}
secureClientPort=2281
ssl.keyStore.location=/conf/keys.pem
ssl.trustStore.location=/tls/ca.crt
ssl.trustStore.type=PEM
ssl.clientAuth={{ .Values.tls.clientAuth }}
client.certReload=true
{{- if eq .Values.tls.secretName (toString .Values.tls.peerSecretName) }}
{{- fail "tls.peerSecretName must name another secret than tls.secretName, from a CA that issues no certificates to clients." }}
{{- end }}
{{- if .Values.tls.betweenServers }}
{{- if not .Values.tls.peerSecretName }}
{{- fail "Set tls.peerSecretName to a certificate of a separate CA; otherwise a client could connect as a server. If the ensemble already runs with TLS between its servers, also set tls.peerCaChange=trust, and follow docs/change/upgrade.md#leave-a-shared-ca." }}
{{- end }}
sslQuorum=true
{{- end }}
{{- if .Values.tls.peerSecretName }}
ssl.quorum.keyStore.location=/conf/peer-keys.pem
ssl.quorum.trustStore.location=/conf/peer-ca.pem
sslQuorumReloadCertFiles=true
{{- end }}
{{- else if .Values.tls.peerSecretName }}
{{- fail "tls.peerSecretName needs tls.secretName." }}
{{- end }}
{{- with .Values.operators.identities }}
paddock.operators={{ join ", " . }}
{{- end }}
{{- if (.Values.accessRules).secretName }}
paddock.accessRules=/access-rules/access.rules
{{- if .Values.networkPolicy.enabled }}
paddock.privatePeerNetwork=true
{{- end }}
{{- end }}
{{- if .Values.backups.enabled }}
paddock.backupIntervalHours={{ int .Values.backups.intervalHours }}
paddock.backupsKept={{ int .Values.backups.kept }}
{{- end }}
{{- if .Values.backups.existingClaim }}
paddock.backupDir=/backups
{{- end }}
{{- if .Values.httpApi.enabled }}
{{- if not (include "paddock.hasPlainPort" .) }}
{{- fail "httpApi is served without TLS and asks for no certificate. Disable it, or accept plain connections with tls.plainClientPort." }}
{{- end }}
paddock.httpApi=true
admin.serverPort=8080
{{- end }}
{{- range $key, $value := .Values.config }}
{{- /* Helm reads numbers as floats, which it would print as 1e+06. */}}
{{- if not (kindIs "invalid" $value) }}
{{ $key }}={{ if kindIs "float64" $value }}{{ toJson $value }}{{ else }}{{ $value }}{{ end }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "paddock.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .className }}
storageClassName: {{ . | quote }}
{{- end }}
resources:
  requests:
    storage: {{ .size | quote }}
{{- end -}}
