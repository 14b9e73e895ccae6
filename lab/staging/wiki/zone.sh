#!/bin/bash
# Starts the servers of host a, b or c: etcd, Patroni with PostgreSQL, Redis with Sentinel, and MediaWiki on nginx and PHP-FPM.
set -eu
[ -d /run/overlay/etc ] || { echo "this script replaces files in /etc; start it only with wiki.py" >&2; exit 2; }
host=$(hostname)
address=$1
postgres_bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | tail -1)
php=$(php -r 'echo PHP_MAJOR_VERSION, ".", PHP_MINOR_VERSION;')
mkdir -p /var/lib/wiki/{etcd,pg,redis} /var/log/wiki /run/{postgresql,php,redis} /etc/wiki
chown postgres /var/lib/wiki/pg /run/postgresql
chown redis /var/lib/wiki/redis /run/redis
chmod 700 /var/lib/wiki/pg

# Servers get a higher priority, so that other work on the machine starts no failover.
start() {
  local log=$1
  shift
  setsid -f nice -n -5 "$@" < /dev/null >> "/var/log/wiki/$log.log" 2>&1
}

start etcd etcd --name "$host" --data-dir /var/lib/wiki/etcd --enable-v2 \
  --listen-peer-urls "http://$address:2380" --initial-advertise-peer-urls "http://$address:2380" \
  --listen-client-urls "http://$address:2379" --advertise-client-urls "http://$address:2379" \
  --initial-cluster a=http://10.251.0.1:2380,b=http://10.251.0.2:2380,c=http://10.251.0.3:2380

cat > /etc/wiki/patroni.yml << END
scope: wiki
name: $host
restapi: {listen: "$address:8008", connect_address: "$address:8008"}
etcd: {hosts: "10.251.0.1:2379,10.251.0.2:2379,10.251.0.3:2379"}
bootstrap:
  dcs:
    ttl: 20
    loop_wait: 5
    retry_timeout: 5
    postgresql: {use_pg_rewind: true, parameters: {wal_log_hints: "on", shared_buffers: 32MB, fsync: "off"}}
  initdb: [{encoding: UTF8}]
  pg_hba: ["host all all 10.251.0.0/24 trust", "host replication all 10.251.0.0/24 trust"]
postgresql:
  listen: "$address:5432"
  connect_address: "$address:5432"
  data_dir: /var/lib/wiki/pg
  bin_dir: $postgres_bin
  pgpass: /var/lib/postgresql/.pgpass-wiki
  authentication: {superuser: {username: postgres, password: practice}, replication: {username: repl, password: practice}}
END
# As in the scenario, the first primary is on host a.
if [ "$host" != a ]; then
  curl --silent --fail --output /dev/null --retry 120 --retry-delay 1 --retry-all-errors http://10.251.0.1:8008/primary
fi
start patroni setpriv --reuid postgres --regid postgres --init-groups \
  env --chdir=/ HOME=/var/lib/postgresql /usr/bin/patroni /etc/wiki/patroni.yml

cat > /var/lib/wiki/redis/redis.conf << END
bind $address
protected-mode no
save ""
dir /var/lib/wiki/redis
pidfile /run/redis/redis-server.pid
END
[ "$host" = b ] || echo 'replicaof 10.251.0.2 6379' >> /var/lib/wiki/redis/redis.conf
cat > /var/lib/wiki/redis/sentinel.conf << END
bind $address
protected-mode no
dir /var/lib/wiki/redis
pidfile /run/redis/sentinel.pid
sentinel monitor wiki 10.251.0.2 6379 2
sentinel down-after-milliseconds wiki 5000
sentinel failover-timeout wiki 10000
END
chown redis /var/lib/wiki/redis/*.conf
start redis setpriv --reuid redis --regid redis --init-groups /usr/bin/redis-server /var/lib/wiki/redis/redis.conf
start sentinel setpriv --reuid redis --regid redis --init-groups /usr/bin/redis-sentinel /var/lib/wiki/redis/sentinel.conf

rm -f /etc/nginx/sites-enabled/*
sed -i 's/^worker_processes.*/worker_processes 1;/' /etc/nginx/nginx.conf
cat > /etc/nginx/sites-enabled/wiki << END
server {
  listen 80;
  root /var/lib/mediawiki;
  index index.php;
  location = /health { return 200 "ok\n"; }
  location ~ \.php\$ { include snippets/fastcgi-php.conf; fastcgi_pass unix:/run/php/php$php-fpm.sock; }
}
END
printf 'pm = static\npm.max_children = 8\nphp_admin_value[memory_limit] = 64M\n' >> "/etc/php/$php/fpm/pool.d/www.conf"
echo '{"config": {"Sitename": "Team wiki"}}' > /etc/wiki/settings.json
cat > /etc/mediawiki/LocalSettings.php << 'END'
<?php
$wgSettings->loadFile('/etc/wiki/settings.json');
$wgServer = 'http://10.251.0.4';
$wgScriptPath = '';
$wgSecretKey = str_repeat('practice', 8);
$wgDBtype = 'postgres';
$wgDBserver = '10.251.0.4';
$wgDBport = 5000;
$wgDBname = 'wiki';
$wgDBuser = 'postgres';
$wgDBpassword = 'practice';
$wgDBmwschema = 'mediawiki';
$wgObjectCaches['redis'] = ['class' => 'RedisBagOStuff', 'servers' => ['10.251.0.4:6379']];
$wgMainCacheType = 'redis';
$wgCacheDirectory = '/var/cache/mediawiki';
$wgJobRunRate = 0;
$wgRateLimits = [];
wfLoadSkin('MonoBook');
$wgDefaultSkin = 'monobook';
END
chmod 644 /etc/mediawiki/LocalSettings.php
nice -n -5 "/usr/sbin/php-fpm$php"
nice -n -5 /usr/sbin/nginx
