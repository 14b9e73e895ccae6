# A shop: nginx in front of two copies of an application, Redis and PostgreSQL. All programs are Debian's.
# Containers reach each other through the hosts, so they find each other on other hosts, too.
version: "3.7"
x-debian: &debian
  image: chokepoint/debian
  restart: always
  volumes: ["/usr:/usr:ro", "${SHOP}:/shop:ro"]
  extra_hosts: ["first:${FIRST}", "second:${SECOND}"]
services:
  front:
    <<: *debian
    command: nginx -c /shop/nginx.conf
    ports: ["8080:8080"]
  app:
    <<: *debian
    command: python3 /shop/app.py
    ports: ["8081:8080"]
  cache:
    <<: *debian
    command: redis-server --save "" --protected-mode no
    user: redis
    ports: ["6379:6379"]
  db:
    <<: *debian
    command: sh /shop/db.sh
    user: postgres
    ports: ["5432:5432"]
