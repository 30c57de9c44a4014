# Three Paddock servers on Kubernetes, without Helm. Build the image first, see dist/src/container/Containerfile.
# Clients connect to paddock:2181. To change the size, change this list and "replicas", and apply the file again.
# docs/deploy/kubernetes.md explains more.
apiVersion: v1
kind: ConfigMap
metadata:
  name: paddock-members
data:
  servers.cfg: |
    server.1=paddock-0.paddock-servers:2888:3888;2181
    server.2=paddock-1.paddock-servers:2888:3888;2181
    server.3=paddock-2.paddock-servers:2888:3888;2181
---
apiVersion: v1
kind: Service
metadata:
  name: paddock
spec:
  selector:
    app: paddock
  ports:
    - name: client
      port: 2181
---
# Names for the single servers, which must find each other before they serve.
apiVersion: v1
kind: Service
metadata:
  name: paddock-servers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: paddock
  ports:
    - name: raft
      port: 2888
    - name: peer
      port: 3888
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: paddock
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: paddock
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: paddock
spec:
  serviceName: paddock-servers
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: paddock
  template:
    metadata:
      labels:
        app: paddock
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      automountServiceAccountToken: false
      enableServiceLinks: false
      # As process 1, the start scripts would ignore SIGTERM.
      shareProcessNamespace: true
      # A rollout deletes a pod although another one is down. Its server then keeps the quorum until that one is back.
      terminationGracePeriodSeconds: 2592000
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: paddock
      containers:
        - name: paddock
          image: paddock
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          # The watchdog kills a frozen server, also while its pod terminates. Pods are numbered from 0, servers from 1.
          command:
            - bash
            - -c
            - |
              server=$BASHPID
              watchdog.sh "$server" http://localhost:7000/live &
              ZOO_MY_ID=$((${HOSTNAME##*-} + 1)) exec entrypoint.sh start
          env:
            - name: ZOO_STANDALONE_ENABLED
              value: "false"
            - name: ZOO_CFG_EXTRA
              value: >-
                dynamicConfigFile=/members/servers.cfg
                quorumListenOnAllIPs=true
                paddock.newEnsembleNeedsAll=true
                paddock.stopWaitSeconds=180
                paddock.stopKeepsQuorum=true
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
          ports:
            - containerPort: 2181
            - containerPort: 2888
            - containerPort: 3888
            - name: metrics
              containerPort: 7000
          # Ready: the server is a member and has caught up. Live: it answers, also while it waits for the others.
          readinessProbe:
            httpGet:
              path: /ready
              port: metrics
            periodSeconds: 5
          livenessProbe:
            terminationGracePeriodSeconds: 240
            httpGet:
              path: /live
              port: metrics
            initialDelaySeconds: 30
            periodSeconds: 10
            failureThreshold: 6
          resources:
            requests:
              cpu: "1"
              memory: 2Gi
            limits:
              memory: 2Gi
          volumeMounts:
            - name: data
              mountPath: /data
            - name: log
              mountPath: /datalog
            - name: logs
              mountPath: /logs
            - name: members
              mountPath: /members
            - name: conf
              mountPath: /conf
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: members
          configMap:
            name: paddock-members
        - name: conf
          emptyDir: {}
        - name: tmp
          emptyDir: {}
        - name: logs
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 10Gi
    - metadata:
        name: log
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 10Gi
