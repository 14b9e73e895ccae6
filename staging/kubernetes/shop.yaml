# A small shop: two pods of `web` count orders in Redis. The cluster has no DNS, so the service of Redis has a fixed address.
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: web, namespace: shop}
data:
  web.py: |
    import http.server, redis
    STORE = redis.Redis("redis", socket_timeout=1, socket_connect_timeout=1)
    class Web(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            try:
                status = 200 if self.path == "/healthz" or STORE.incr("orders") else 500
            except redis.RedisError:
                status = 503
            self.send_response(status)
            self.send_header("Content-Length", "0")
            self.end_headers()
    http.server.ThreadingHTTPServer(("", 8080), Web).serve_forever()
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      hostAliases: [{ip: 10.96.0.20, hostnames: [redis]}]
      containers:
        - name: web
          image: chokepoint.test/debian:1
          command: [python3, /shop/web.py]
          env: [{name: REDIS_ADDRESS, value: "redis:6379"}]
          ports: [{containerPort: 8080}]
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 1}
          volumeMounts: [{name: usr, mountPath: /usr, readOnly: true}, {name: shop, mountPath: /shop}]
      volumes: [{name: usr, hostPath: {path: /usr}}, {name: shop, configMap: {name: web}}]
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis, namespace: shop}
spec:
  serviceName: redis
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      containers:
        - name: redis
          image: chokepoint.test/debian:1
          command: [redis-server, --save, "", --protected-mode, "no"]
          ports: [{containerPort: 6379}]
          livenessProbe: {tcpSocket: {port: 6379}, periodSeconds: 1, failureThreshold: 6} # restarts it once during the fault
          volumeMounts: [{name: usr, mountPath: /usr, readOnly: true}]
      volumes: [{name: usr, hostPath: {path: /usr}}]
---
apiVersion: v1
kind: Service
metadata: {name: redis, namespace: shop}
spec: {clusterIP: 10.96.0.20, selector: {app: redis}, ports: [{port: 6379}]}
