# The charter lists each pod's own URL: http://witness-0.witness.daymark-fleet.svc:7201
apiVersion: v1
kind: Service
metadata: {name: witness, namespace: daymark-fleet}
spec:
  clusterIP: None
  selector: {app: witness}
  ports:
    - {name: http, port: 7201, targetPort: http}
---
# No order becomes public without a majority of them.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: witness, namespace: daymark-fleet}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: witness}
---
# Each pod has a key and a volume of its own: two that shared a key could cosign two histories.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: witness, namespace: daymark-fleet}
spec:
  replicas: 3
  serviceName: witness
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: witness}
  template:
    metadata:
      labels: {app: witness}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: witness}
      # Copy only this pod's key, with mode 0600. authority.yaml explains why.
      initContainers:
        - name: keys
          image: daymark
          command: [install, -m, "0600", /secret/$(POD_NAME).key, /keys/own.key]
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: keys, mountPath: /keys}
      containers:
        - name: witness
          image: daymark
          args:
            - witness
            - serve
            - --key=/keys/own.key
            - --dir=/state/witness
            - --log=$(LOG_VKEY)
            - --address=0.0.0.0
            - --port=7201
            - --allow-public
          envFrom:
            - configMapRef: {name: settings}
          ports:
            - {name: http, containerPort: 7201}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            timeoutSeconds: 5
            failureThreshold: 12
          resources:
            requests: {cpu: 20m, memory: 32Mi}
            limits: {memory: 256Mi}
          securityContext: *confined
          volumeMounts:
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: state, mountPath: /state}
      volumes:
        - {name: secret, secret: {secretName: witness, defaultMode: 0440}}
        - {name: keys, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
