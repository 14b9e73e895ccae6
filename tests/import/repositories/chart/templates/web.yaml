apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: {{ .Values.replicas }}
  minReadySeconds: 5
  template:
    spec:
      containers:
      - name: web
        image: shop
        ports: [{containerPort: {{ .Values.port }}}]
