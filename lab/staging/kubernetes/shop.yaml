# A small shop: a pod of `web` in each zone, Redis in zone-a and PostgreSQL in zone-c. The ConfigMap `programs` has app.py and
# db.sh of ../compose.
apiVersion: v1
kind: ConfigMap
metadata: {name: features, namespace: shop, annotations: {chokepoint-entry: '"feature-{n}": true'}}
data:
  features.json: '{"new-cart": true}'
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}
      terminationGracePeriodSeconds: 3
      containers:
        - name: web
          image: chokepoint.test/debian:1
          command: [python3, /shop/app.py]
          env: [{name: CACHE_HOST, value: redis}, {name: DB_HOST, value: postgres}, {name: FEATURES, value: /etc/shop/features.json}]
          ports: [{containerPort: 8080}]
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 1}
          volumeMounts:
            - {name: usr, mountPath: /usr, readOnly: true}
            - {name: programs, mountPath: /shop}
            - {name: features, mountPath: /etc/shop}
      volumes:
        - {name: usr, hostPath: {path: /usr}}
        - {name: programs, configMap: {name: programs}}
        - {name: features, configMap: {name: features}}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec: {clusterIP: 10.96.0.30, selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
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
      terminationGracePeriodSeconds: 3
      nodeSelector: {topology.kubernetes.io/zone: zone-a}
      containers:
        - name: redis
          image: chokepoint.test/debian:1
          command: [redis-server, --save, "", --protected-mode, "no"]
          ports: [{containerPort: 6379}]
          volumeMounts: [{name: usr, mountPath: /usr, readOnly: true}]
      volumes: [{name: usr, hostPath: {path: /usr}}]
---
apiVersion: v1
kind: Service
metadata: {name: redis, namespace: shop}
spec: {selector: {app: redis}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: postgres, namespace: shop}
spec:
  serviceName: postgres
  selector: {matchLabels: {app: postgres}}
  template:
    metadata: {labels: {app: postgres}}
    spec:
      terminationGracePeriodSeconds: 3
      nodeSelector: {topology.kubernetes.io/zone: zone-c}
      containers:
        - name: postgres
          image: chokepoint.test/debian:1
          command: [setpriv, --reuid=postgres, --regid=postgres, --clear-groups, sh, /shop/db.sh]
          env: [{name: PATH, value: "/usr/lib/postgresql/15/bin:/usr/bin"}]
          ports: [{containerPort: 5432}]
          volumeMounts: [{name: usr, mountPath: /usr, readOnly: true}, {name: programs, mountPath: /shop}]
      volumes: [{name: usr, hostPath: {path: /usr}}, {name: programs, configMap: {name: programs}}]
---
apiVersion: v1
kind: Service
metadata: {name: postgres, namespace: shop}
spec: {selector: {app: postgres}, ports: [{port: 5432}]}
