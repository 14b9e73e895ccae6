#!/bin/bash
# Starts the servers outside the zones: Prometheus, and HAProxy for the wiki and the primaries of PostgreSQL and Redis.
set -eu
[ -d /run/overlay/etc ] || { echo "this script replaces files in /etc; start it only with wiki.py" >&2; exit 2; }
mkdir -p /etc/wiki /var/log/wiki
servers() { for n in 1 2 3; do echo "  server s$n 10.251.0.$n:$1 check ${2:-}"; done; }
cat > /etc/wiki/haproxy.cfg << END
global
  nbthread 1
  maxconn 500
defaults
  timeout connect 1s
  timeout client 30s
  timeout server 30s
  timeout check 1s
  default-server inter 2s fall 2 rise 2
listen wiki
  mode http
  bind 10.251.0.4:80
  option httpchk GET /health
  option redispatch 1
$(servers 80)
listen postgres
  bind 10.251.0.4:5000
  option httpchk GET /primary
$(servers 5432 'port 8008 on-marked-down shutdown-sessions')
listen redis
  bind 10.251.0.4:6379
  option tcp-check
  tcp-check send info\ replication\r\n
  tcp-check expect string role:master
$(servers 6379 'on-marked-down shutdown-sessions')
frontend metrics
  mode http
  bind 10.251.0.4:8404
  http-request use-service prometheus-exporter
END
nice -n -5 /usr/sbin/haproxy -D -f /etc/wiki/haproxy.cfg -p /run/haproxy.pid
cat > /etc/wiki/prometheus.yml << END
global: {scrape_interval: 2s}
scrape_configs:
  - {job_name: haproxy, static_configs: [{targets: ["10.251.0.4:8404"]}]}
  - {job_name: patroni, static_configs: [{targets: ["10.251.0.1:8008", "10.251.0.2:8008", "10.251.0.3:8008"]}]}
END
setsid -f prometheus --config.file /etc/wiki/prometheus.yml \
  --storage.tsdb.path /var/lib/wiki-prometheus --web.listen-address 127.0.0.1:25090 < /dev/null > /var/log/wiki/prometheus.log 2>&1
