{{- $name := include "paddock.name" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "paddock.labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}-servers
  replicas: {{ int .Values.replicaCount }}
  # No server is ready before others run.
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy:
    {{- toYaml .Values.volumeRetention | nindent 4 }}
  selector:
    matchLabels:
      {{- include "paddock.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "paddock.selector" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        checksum/domain: {{ .Values.clusterDomain | sha256sum | quote }}
        {{- if .Values.metrics.annotations }}
        prometheus.io/scrape: "true"
        prometheus.io/port: "7000"
        {{- end }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      # A service named "zookeeper" would add variables that the entry point takes for settings.
      enableServiceLinks: false
      # As process 1, the start scripts would ignore SIGTERM.
      shareProcessNamespace: true
      {{- $stopSeconds := add (int .Values.stopWaitSeconds) 60 }}
      # A rollout deletes a pod although another one is down. Its server then keeps the quorum until that one is back.
      # A stop that hangs ends by itself, and the watchdog in the start script kills a frozen server.
      terminationGracePeriodSeconds: {{ if .Values.stopWaitSeconds }}{{ max $stopSeconds 2592000 }}{{ else }}{{ $stopSeconds }}{{ end }}
      securityContext:
        {{- if .Values.platformAssignsIds }}
        {{- toYaml (omit .Values.podSecurityContext "runAsUser" "runAsGroup" "fsGroup") | nindent 8 }}
        {{- else }}
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
        {{- end }}
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ . | quote }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . | quote }}
        {{- end }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if ne .Values.spread.zones "none" }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ ternary "DoNotSchedule" "ScheduleAnyway" (eq .Values.spread.zones "required") }}
          labelSelector:
            matchLabels:
              {{- include "paddock.selector" . | nindent 14 }}
      {{- end }}
      {{- if or .Values.nodeAffinity (ne .Values.spread.nodes "none") }}
      affinity:
        {{- with .Values.nodeAffinity }}
        nodeAffinity:
          {{- toYaml . | nindent 10 }}
        {{- end }}
        {{- if eq .Values.spread.nodes "required" }}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "paddock.selector" . | nindent 18 }}
        {{- else if eq .Values.spread.nodes "preferred" }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "paddock.selector" . | nindent 20 }}
        {{- end }}
      {{- end }}
      containers:
        - name: paddock
          image: {{ printf "%s:%s" .Values.image.repository (default .Chart.AppVersion .Values.image.tag) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          # The script and zoo.cfg are part of the pod, so an upgrade does not change them for pods that it has not replaced.
          # Kubernetes turns each $$ into $.
          command:
            - bash
            - -c
            - |
              {{- .Files.Get "files/start.sh" | trim | replace "$" "$$" | nindent 14 }}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            {{- toYaml .Values.securityContext | nindent 12 }}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: CHART_CONFIG
              value: |
                {{- include "paddock.zooCfg" . | replace "$" "$$" | nindent 16 }}
            {{- with .Values.tls.peerCaChange }}
            - name: PEER_CA_CHANGE
              value: {{ . | quote }}
            {{- end }}
            {{- $shell := include "paddock.shellEnv" . | fromYaml }}
            {{- range .Values.extraEnv }}
            {{- $shell = omit $shell .name }}
            {{- end }}
            {{- range $variable, $value := $shell }}
            - name: {{ $variable }}
              value: {{ $value | quote }}
            {{- end }}
            - name: PADDOCK_LOG_LEVEL
              value: {{ .Values.logLevel }}
            {{- with .Values.heap }}
            - name: PADDOCK_HEAP
              value: {{ . | quote }}
            {{- end }}
            {{- with .Values.jvmOptions }}
            - name: SERVER_JVMFLAGS
              value: {{ join " " . | quote }}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            {{- range $port, $number := include "paddock.clientPorts" . | fromYaml }}
            - name: {{ $port }}
              containerPort: {{ $number }}
            {{- end }}
            - name: raft
              containerPort: 2888
            - name: peer
              containerPort: 3888
            - name: metrics
              containerPort: 7000
          # Live: the process answers, also while it waits for the others. Ready: it is a member and has caught up.
          startupProbe:
            httpGet:
              path: /live
              port: metrics
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
            terminationGracePeriodSeconds: {{ $stopSeconds }}
          livenessProbe:
            httpGet:
              path: /live
              port: metrics
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            terminationGracePeriodSeconds: {{ $stopSeconds }}
          readinessProbe:
            httpGet:
              path: /ready
              port: metrics
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /data
            {{- if .Values.storage.logVolume.enabled }}
            - name: log
              mountPath: /datalog
            {{- end }}
            - name: members
              mountPath: /members
            - name: conf
              mountPath: /conf
            - name: logs
              mountPath: /logs
            - name: tmp
              mountPath: /tmp
            {{- if .Values.tls.secretName }}
            - name: tls
              mountPath: /tls
            {{- end }}
            {{- if .Values.tls.peerSecretName }}
            - name: peer-tls
              mountPath: /peer-tls
            {{- end }}
            {{- if .Values.operators.superUser.secretName }}
            - name: super-user
              mountPath: /super-user
            {{- end }}
            {{- if (.Values.accessRules).secretName }}
            - name: access-rules
              mountPath: /access-rules
            {{- end }}
            {{- if .Values.backups.existingClaim }}
            - name: backups
              mountPath: /backups
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: members
          configMap:
            name: {{ $name }}-members
        # In memory, because it gets copies of the private key and the password.
        - name: conf
          emptyDir:
            medium: Memory
        - name: logs
          emptyDir: {}
        - name: tmp
          emptyDir: {}
        {{- with .Values.tls.secretName }}
        - name: tls
          secret:
            secretName: {{ . | quote }}
        {{- end }}
        {{- with .Values.tls.peerSecretName }}
        - name: peer-tls
          secret:
            secretName: {{ . | quote }}
        {{- end }}
        {{- with .Values.operators.superUser.secretName }}
        - name: super-user
          secret:
            secretName: {{ . | quote }}
            items:
              - key: {{ $.Values.operators.superUser.key | quote }}
                path: password
        {{- end }}
        {{- with (.Values.accessRules).secretName }}
        - name: access-rules
          secret:
            secretName: {{ . | quote }}
            items:
              - key: {{ default "access.rules" $.Values.accessRules.key | quote }}
                path: access.rules
        {{- end }}
        {{- with .Values.backups.existingClaim }}
        - name: backups
          persistentVolumeClaim:
            claimName: {{ . | quote }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        {{- include "paddock.claim" .Values.storage | nindent 8 }}
    {{- if .Values.storage.logVolume.enabled }}
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: log
      spec:
        {{- include "paddock.claim" .Values.storage.logVolume | nindent 8 }}
    {{- end }}
