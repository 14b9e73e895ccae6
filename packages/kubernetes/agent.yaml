# An agent on each node of a Kubernetes cluster. `chokepoint init --cluster` writes this file with your own pods.
# docs/gameday-setup.md says how to make the image. After a change of the ConfigMap, restart the agents:
# kubectl --namespace chokepoint rollout restart daemonset
#
# - A failed liveness probe restarts a container, and the fault stays. The kubelet's back-off can then delay the
#   recovery by five minutes.
# - A fault ends early when its pod is deleted, and with CRI-O also when the container restarts.
# - Kubernetes evicts the pods of a node that is cut off for five minutes. The simulator does not move them.
# - Pods with hostNetwork get no network faults of their own.
# - When an agent's pod is killed, the next one reverts all faults.
# - Copy the DaemonSet for node pools with another runtime socket or interface name.
apiVersion: v1
kind: Namespace
metadata:
  name: chokepoint
  labels: {pod-security.kubernetes.io/enforce: privileged}
---
# GKE admits pods of a system priority class only in namespaces with such a quota.
apiVersion: v1
kind: ResourceQuota
metadata: {name: chokepoint-agent, namespace: chokepoint}
spec:
  hard: {pods: "5000"}
  scopeSelector:
    matchExpressions: [{scopeName: PriorityClass, operator: In, values: [system-node-critical]}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: chokepoint-agent, namespace: chokepoint}
data:
  agent.yaml: |
    agent: nodes # the one on node-1 is nodes/node-1
    state: /var/lib/chokepoint
    kubernetes: /run/containerd/containerd.sock
    containers:
      cart: {pod: {labels: [app=cart], namespace: shop}}
    interfaces:
      cart: {interface: eth0, peers: [0.0.0.0/0, "::/0"], container: cart}
    services:
      cart: {port: 8080, container: cart}
    controller:
      address: controller.example.com:7443 # FILL IN
      authority: /etc/chokepoint/ca.pem
      certificate: /etc/chokepoint/agent.pem
      key: /etc/chokepoint/agent.key
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: chokepoint-agent, namespace: chokepoint}
spec:
  selector: {matchLabels: {app: chokepoint-agent}}
  template:
    metadata: {labels: {app: chokepoint-agent}}
    spec:
      automountServiceAccountToken: false
      hostNetwork: false # true lets the agent cut off its whole node
      hostPID: true # the agent finds containers by their processes
      nodeSelector: {kubernetes.io/os: linux}
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 60
      tolerations: [{operator: Exists}]
      containers:
        - name: agent
          image: registry.example.com/chokepoint-agent:1 # FILL IN
          command: [chokepoint-agent, run, --node, $(NODE_NAME)]
          env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 256Mi}}
          securityContext:
            appArmorProfile: {type: Unconfined}
            capabilities:
              drop: [ALL]
              add: [CHOWN, DAC_OVERRIDE, FOWNER, KILL, NET_ADMIN, NET_RAW, SETGID, SETUID, SYS_ADMIN, SYS_CHROOT, SYS_PTRACE]
          volumeMounts:
            - {name: state, mountPath: /var/lib/chokepoint}
            - {name: runtime, mountPath: /run/containerd}
            - {name: cgroup, mountPath: /sys/fs/cgroup}
            - {name: config, mountPath: /etc/chokepoint, readOnly: true}
      volumes:
        - {name: state, hostPath: {path: /var/lib/chokepoint, type: DirectoryOrCreate}}
        - {name: runtime, hostPath: {path: /run/containerd, type: Directory}}
        - {name: cgroup, hostPath: {path: /sys/fs/cgroup, type: Directory}}
        - name: config
          projected: {sources: [{configMap: {name: chokepoint-agent}}, {secret: {name: chokepoint-agent}}]}
