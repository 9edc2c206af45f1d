# No Service: agents get the pod's address from the authority and measure round trips directly.
apiVersion: apps/v1
kind: Deployment
metadata: {name: beacon, namespace: daymark-fleet}
spec:
  replicas: 1
  # A key has one address at a time.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: beacon}
  template:
    metadata:
      labels: {app: beacon}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: join
          image: daymark
          command: [sh, /joining/join.sh, beacon]
          envFrom:
            - configMapRef: {name: settings}
          env:
            - {name: DAYMARK_HOME, value: /keys/beacon}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: joining, mountPath: /joining, readOnly: true}
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: keys, mountPath: /keys}
      containers:
        # No probes: the beacon uses only UDP.
        - name: beacon
          image: daymark
          args:
            - beacon
            - serve
            - --key=/keys/beacon/law/keys/beacon.key
            - --place=$(BEACON_LATITUDE),$(BEACON_LONGITUDE)
            - --listen=$(POD_IP):7401
            - --allow-public
          envFrom:
            - configMapRef: {name: settings}
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          ports:
            - {name: ranging, containerPort: 7401, protocol: UDP}
          # No CPU limit: a throttled beacon would appear to be far away.
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 256Mi}
          securityContext: *confined
          volumeMounts:
            - {name: keys, mountPath: /keys, readOnly: true}
      volumes:
        - {name: joining, configMap: {name: joining}}
        - {name: secret, secret: {secretName: beacon, defaultMode: 0440}}
        - {name: keys, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
