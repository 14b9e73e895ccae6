resources:
- web.yaml
- service.yaml
