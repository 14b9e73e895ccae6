services:
  proxy:
    image: nginx
    ports: ["80:80"]
    volumes: ["./nginx.conf:/etc/nginx/nginx.conf"]
  web:
    extends:
      file: app.yaml
      service: app
    env_file: web.env
    deploy:
      replicas: ${WEB_REPLICAS}
  db:
    image: postgres
