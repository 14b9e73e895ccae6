# Added to ../compose/compose.yaml.
version: "3.7"
services:
  app:
    environment: {CACHE_HOST: second, PAYMENT: "payments.test:8443", FEATURES: /config/features.json}
    extra_hosts: ["payments.test:10.79.0.20"]
    volumes: ["${CONFIG}:/config:ro"]
