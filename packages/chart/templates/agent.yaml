{{ include "chokepoint.configObject" (list . "agent") }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: chokepoint-agent
  namespace: {{ .Values.namespace | quote }}
  labels: {app.kubernetes.io/part-of: chokepoint}
spec:
  selector: {matchLabels: {app: chokepoint-agent}}
  updateStrategy: {rollingUpdate: {maxUnavailable: 100%}}
  template:
    metadata:
      labels: {app: chokepoint-agent, app.kubernetes.io/part-of: chokepoint}
      annotations: {{ include "chokepoint.annotations" (list . "agent") }}
    spec:
      {{- include "chokepoint.placement" (list . .Values.agentNodeSelector) | nindent 6 }}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - {key: eks.amazonaws.com/compute-type, operator: NotIn, values: [fargate]}
                  - {key: type, operator: NotIn, values: [virtual-kubelet]}
      automountServiceAccountToken: false
      hostPID: true # the agent finds containers by their processes
      {{- if .Values.nodes }}
      hostNetwork: true # it cuts off its whole node
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 60
      tolerations: [{operator: Exists}]
      containers:
        - name: agent
          image: {{ include "chokepoint.image" (list . "chokepoint-agent") }}
          command: [chokepoint-agent, run, --node, $(NODE_NAME)]
          env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          resources: {{ .Values.agentResources | default (fromYaml "{requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 512Mi}}") | toJson }}
          securityContext:
            appArmorProfile: {type: Unconfined}
            capabilities:
              drop: [ALL]
              add: [CHOWN, DAC_OVERRIDE, FOWNER, KILL, NET_ADMIN, NET_RAW, SETGID, SETUID, SYS_ADMIN, SYS_CHROOT, SYS_PTRACE]
          volumeMounts:
            - {name: run, mountPath: /host/run}
            - {name: cgroup, mountPath: /sys/fs/cgroup}
            - {name: config, mountPath: /etc/chokepoint, readOnly: true}
            {{- if .Values.runtimeSocket }}
            - {name: runtime, mountPath: /host/runtime}
            {{- end }}
            {{- range .Values.agentVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        {{- range .Values.agentVolumes }}
        - {{ toJson . }}
        {{- end }}
        - {name: run, hostPath: {path: /run, type: Directory}}
        - {name: cgroup, hostPath: {path: /sys/fs/cgroup, type: Directory}}
        - {{ include "chokepoint.configVolume" (list . "agent") | indent 10 | trim }}
        {{- if .Values.runtimeSocket }}
        - {name: runtime, hostPath: {path: {{ dir .Values.runtimeSocket | quote }}, type: Directory}}
        {{- end }}
