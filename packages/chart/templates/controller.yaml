# For the clean-up jobs. Before an upgrade, they read that of the previous release.
apiVersion: v1
kind: ConfigMap
metadata: {name: chokepoint-controller, namespace: {{ .Values.namespace | quote }}}
data:
  controller.yaml: |
    {{- include "chokepoint.cleanUpConfig" . | nindent 4 }}
---
{{ include "chokepoint.configObject" (list . "controller") }}
---
# The controller writes a `gameday stop` here, so that it outlives the pod. It has no data, which an upgrade would restore.
apiVersion: v1
kind: ConfigMap
metadata: {name: chokepoint-stop, namespace: {{ .Values.namespace | quote }}}
---
apiVersion: v1
kind: Service
metadata: {name: chokepoint-controller, namespace: {{ .Values.namespace | quote }}}
spec:
  selector: {app: chokepoint-controller}
  ports: [{name: grpc, port: 7443}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: chokepoint-controller
  namespace: {{ .Values.namespace | quote }}
  labels: {app.kubernetes.io/part-of: chokepoint}
  annotations: {chokepoint-operator: {{ include "chokepoint.secret" (list . "operator") }}} # the command line reads this Secret
spec:
  replicas: 1
  strategy: {type: Recreate} # a new controller reverts the changes that it finds
  selector: {matchLabels: {app: chokepoint-controller}}
  template:
    metadata:
      labels: {app: chokepoint-controller, app.kubernetes.io/part-of: chokepoint}
      annotations: {{ include "chokepoint.annotations" (list . "controller") }}
    spec:
      {{- include "chokepoint.placement" (list . .Values.nodeSelector) | nindent 6 }}
      tolerations: {{ .Values.tolerations | default list | toJson }}
      serviceAccountName: chokepoint-controller
      securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch}
      terminationGracePeriodSeconds: 45
      containers:
        - name: controller
          image: {{ include "chokepoint.image" (list . "chokepoint-controller") }}
          command: [chokepoint-controller, run]
          env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          ports: [{name: grpc, containerPort: 7443}]
          startupProbe: {tcpSocket: {port: grpc}, periodSeconds: 1, failureThreshold: 60}
          resources: {{ .Values.resources | default (fromYaml "{requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 1Gi}}") | toJson }}
          securityContext: {{- include "chokepoint.unprivileged" . | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/chokepoint, readOnly: true}
            - {name: state, mountPath: /var/lib/chokepoint-controller}
      volumes:
        - {{ include "chokepoint.configVolume" (list . "controller") | indent 10 | trim }}
        - name: state
          {{- if .Values.historyClaim }}
          persistentVolumeClaim: {claimName: {{ .Values.historyClaim | quote }}}
          {{- else }}
          emptyDir: {}
          {{- end }}
