{{- if .Values.mail.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: mail
spec:
  ports: [{port: {{ .Values.mail.port }}, protocol: TCP}]
{{- end }}
