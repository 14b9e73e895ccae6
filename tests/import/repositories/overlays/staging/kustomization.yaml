namespace: trial
resources:
- ../base
replicas:
- name: web
  count: 1
