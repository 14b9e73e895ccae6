{{/*
The kind of object for the configurations. Users of existingSecrets may be unable to apply a Secret, so they get one only for values
that can hold a credential: commands, and probes with a command, headers, a body, a login, a query or a long key.
*/}}
{{- define "chokepoint.configKind" -}}
{{- $sensitive := or .Values.commands (regexMatch `(?i)"(headers|body|command)"|[@?]|passw|secret|token|[\w-]{20}` (toJson .Values.probes)) -}}
{{- if or $sensitive (not .Values.existingSecrets) }}Secret{{ else }}ConfigMap{{ end }}
{{- end }}

{{/* Arguments: the root, and a role. */}}
{{- define "chokepoint.configObject" -}}
{{- $root := index . 0 -}}
{{- $kind := include "chokepoint.configKind" $root -}}
apiVersion: v1
kind: {{ $kind }}
metadata: {name: chokepoint-{{ index . 1 }}-config, namespace: {{ $root.Values.namespace | quote }}}
{{ eq $kind "Secret" | ternary "stringData" "data" }}:
  {{ index . 1 }}.yaml: |
    {{- include (printf "chokepoint.%sConfig" (index . 1)) $root | nindent 4 }}
{{- end }}

{{/* The volume with the configuration and the certificates. Arguments: the root, and a role. */}}
{{- define "chokepoint.configVolume" -}}
name: config
projected:
  sources:
    - {{ include "chokepoint.configKind" (index . 0) | untitle }}: {name: chokepoint-{{ index . 1 }}-config}
    - secret: {name: {{ include "chokepoint.secret" . }}}
{{- end }}

{{/* The configuration of the controller without its probes, which can contain secrets. */}}
{{- define "chokepoint.cleanUpConfig" -}}
controller: staging
listen: "0.0.0.0:7443"
state: /var/lib/chokepoint-controller/state
authority: /etc/chokepoint/ca.crt
certificate: /etc/chokepoint/tls.crt
key: /etc/chokepoint/tls.key
roles_in_dns_names: true
blast_radius: {{ int .Values.blastRadius }}
cluster:
  namespaces: {{ toJson .Values.namespaces }}
  nodes: {{ .Values.nodes }}
  service_account: /var/run/secrets/kubernetes.io/serviceaccount
{{- end }}

{{- define "chokepoint.controllerConfig" -}}
{{ include "chokepoint.cleanUpConfig" . }}
probes: {{ toJson .Values.probes }}
{{- end }}

{{- define "chokepoint.agentConfig" -}}
agent: nodes
state: /host/run/{{ .Values.namespace }}-agent # faults in pods do not survive a reboot either
removes_state: true
kubernetes: {{ empty .Values.runtimeSocket | ternary "/host/run" (print "/host/runtime/" (base .Values.runtimeSocket)) | quote }}
longest: {{ .Values.longest | quote }}
pods: {{ dict "namespaces" .Values.namespaces "targets" .Values.targets "calls" .Values.calls | toJson }}
{{- if .Values.discovery }}
discovery: true
{{- end }}
{{- with .Values.commands }}
commands: {{ toJson . }}
{{- end }}
{{- if .Values.nodes }}
interfaces:
  # It leaves alone the controller, and the BGP, VXLAN, Geneve and WireGuard that carry the way there.
  node: {interface: "*", peers: [0.0.0.0/0, "::/0"], left_alone: [7443, 179, 4789, 8472, 6081, 51820, 51871]}
{{- end }}
controller:
  address: chokepoint-controller.{{ .Values.namespace }}.svc:7443
  authority: /etc/chokepoint/ca.crt
  certificate: /etc/chokepoint/tls.crt
  key: /etc/chokepoint/tls.key
{{- end }}
