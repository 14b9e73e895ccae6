replicas: 1
port: 8080
mail:
  enabled: false
  port: 25
