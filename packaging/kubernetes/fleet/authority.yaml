apiVersion: v1
kind: Service
metadata: {name: authority, namespace: daymark-fleet}
spec:
  selector: {app: authority}
  ports:
    - {name: https, port: 7100, targetPort: https}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: authority, namespace: daymark-fleet}
spec:
  maxUnavailable: 1
  # While the database is down, no replica is ready, and no node could be drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: authority}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: authority, namespace: daymark-fleet}
spec:
  replicas: 3
  minReadySeconds: 10
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app: authority}
  template:
    metadata:
      labels: {app: authority}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: authority}
      # A Secret's files are root's, and fsGroup opens them to the group whatever their mode. The
      # program and libpq accept only private files, so they get copies in memory.
      initContainers:
        - name: keys
          image: daymark
          command: [install, -m, "0600", -t, /keys]
          args: [/secret/log.key, /secret/tls.pem, /secret/tls.key, /secret/pgpass]
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: keys, mountPath: /keys}
      containers:
        - name: authority
          image: daymark
          args:
            - authority
            - serve
            - --charter=/authority/fleet.charter
            - --issue=/authority/terms.json
            - --log-key=/keys/log.key
            - --tls-cert=/keys/tls.pem
            - --tls-key=/keys/tls.key
            - --address=0.0.0.0
            - --port=7100
            - --allow-public
            - --advertise=https://$(POD_IP):7100
            # The limits apply per credential, and all hosts share one credential.
            - --rate=5000
            - --burst=20000
          envFrom:
            - configMapRef: {name: settings}
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: PGPASSFILE, value: /keys/pgpass}
            - {name: PGSSLMODE, value: verify-full}
            - {name: PGSSLROOTCERT, value: /authority/store-ca.pem}
          ports:
            - {name: https, containerPort: 7100}
          # /healthz is 503 while the database is down, which a restart would not fix.
          readinessProbe:
            httpGet: {path: /healthz, port: https, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 2
          startupProbe:
            tcpSocket: {port: https}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            tcpSocket: {port: https}
          # The Service sends requests for a moment after the pod was told to stop.
          lifecycle:
            preStop: {exec: {command: [sleep, "5"]}}
          resources:
            requests: {cpu: 500m, memory: 512Mi}
            limits: {memory: 2Gi}
          securityContext: *confined
          volumeMounts:
            - {name: authority, mountPath: /authority, readOnly: true}
            - {name: keys, mountPath: /keys, readOnly: true}
      volumes:
        - {name: authority, configMap: {name: authority}}
        - {name: secret, secret: {secretName: authority, defaultMode: 0440}}
        - {name: keys, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
