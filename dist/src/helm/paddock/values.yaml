# The number of servers: 1, 3, 5, 7 or 9. Change it with helm upgrade; no server restarts for that.
replicaCount: 3

image:
  # Build it with dist/src/container/Containerfile.
  repository: paddock
  # Empty for the version of this chart.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of secrets.
  pullSecrets: []

# The name of the objects. Empty for the name of the release, followed by -paddock unless it contains that word.
fullnameOverride: ""
# The cluster's DNS domain.
clusterDomain: cluster.local
# Servers with different names refuse each other. Empty for NAME.NAMESPACE. Volumes open only under the name that they began with.
ensembleName: ""

# Kubernetes does not let an upgrade change these values.
storage:
  size: 10Gi
  # Empty for the cluster's default class.
  className: ""
  # A second volume for the Raft log, whose latency determines that of writes.
  logVolume:
    enabled: false
    size: 10Gi
    className: ""

# Whether volumes are kept (Retain) or deleted (Delete) with their pods.
volumeRetention:
  whenScaled: Retain
  whenDeleted: Retain

resources:
  requests:
    cpu: "1"
    memory: 2Gi
  limits:
    memory: 2Gi
# Java's heap, such as 1g. Empty for a share of the memory limit.
heap: ""
# More options for Java.
jvmOptions: []
logLevel: info

# More lines for zoo.cfg, such as maxSessionTimeout: 60000. See docs/reference/settings.md. They are visible in the pod's specification.
config:
  tickTime: 2000
  # Keeps one address from using up the connections. Clients behind one proxy or node share an address.
  maxClientCnxns: 1000
  4lw.commands.whitelist: srvr,mntr,ruok

# A server that is asked to stop keeps running while the quorum needs it. If all servers stop, it waits this long.
# With 0, no server waits, and an upgrade can end the quorum.
stopWaitSeconds: 180

tls:
  # A secret with tls.key, tls.crt and ca.crt, as cert-manager writes it. It enables TLS for clients on port 2281.
  # Servers accept the clients of its CA. The certificate needs the names *.NAME-servers.NAMESPACE.svc.CLUSTER_DOMAIN and those that clients use.
  secretName: ""
  # Whether clients need a certificate: need, want or none.
  clientAuth: need
  # Keeps port 2181 open next to it.
  plainClientPort: false
  # Servers use TLS with each other too. docs/deploy/kubernetes.md has the steps to change this without a stop.
  betweenServers: true
  # For that, a second such secret, with the name *.NAME-servers.NAMESPACE.svc.CLUSTER_DOMAIN. Whoever has a certificate of
  # its CA can connect as a server, so that CA must issue nothing else.
  peerSecretName: ""
  # For an ensemble whose servers have used the first secret with each other: upgrade with trust, then use, then "".
  peerCaChange: ""

operators:
  # The identities that may back up, restore, end sessions and move the leader, such as x509:CN=ops.
  # Without any, every client that has all permissions on the whole tree may do so.
  identities: []
  # A secret with the password of the digest user "super", which may do everything.
  # In a pod, log in with paddock-shell --auth @/conf/super.auth.
  superUser:
    secretName: ""
    key: password

# Grants subtrees to identities; see docs/secure/tenants.md#access-rules. The servers follow changes of the secret without a restart.
# Enforced rules need networkPolicy or tls.betweenServers.
accessRules:
  # A secret with the file of rules.
  secretName: ""
  key: access.rules

backups:
  enabled: false
  intervalHours: 24
  kept: 7
  # A claim that all pods can write to (ReadWriteMany). Without one, each server keeps its backups on its own volume.
  existingClaim: ""

# The HTTP API and the web console, on port 8080. It has no TLS, so with tls.secretName it needs tls.plainClientPort.
httpApi:
  enabled: false

# Each server has /metrics on port 7000.
metrics:
  # Adds the annotations prometheus.io/scrape and prometheus.io/port to the pods.
  annotations: true
  # Needs the Prometheus operator.
  podMonitor:
    enabled: false
    interval: 30s
    labels: {}

disruptionBudget:
  enabled: true
  maxUnavailable: 1

# How strictly the scheduler separates the servers: required, preferred or none.
spread:
  zones: preferred
  nodes: preferred

# Lets only the servers reach the ports between servers, through which any data can be changed.
networkPolicy:
  enabled: true
  # The peers, as in a NetworkPolicy, that may reach the ports for clients and the HTTP API. Empty for all.
  clientsFrom: []

service:
  type: ClusterIP
  annotations: {}

# For OpenShift: leaves runAsUser, runAsGroup and fsGroup out of podSecurityContext.
platformAssignsIds: false
# These defaults fulfil the Pod Security Standard "restricted".
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
nodeAffinity: {}
priorityClassName: ""
serviceAccountName: ""
# For example for a JAAS file from a secret.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
