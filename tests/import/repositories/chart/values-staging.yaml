mail:
  enabled: true
