#!/bin/sh
# Starts PostgreSQL; creates its database the first time.
set -e
export PGDATA="${PGDATA:-/data/postgres}"
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  initdb --auth=trust --no-sync --no-locale --encoding=UTF8 > /dev/null
  echo "host all all 0.0.0.0/0 trust" >> "$PGDATA/pg_hba.conf"
  printf '%s\n' "CREATE TABLE items (name text);" "INSERT INTO items VALUES ('tea'), ('cups');" \
    "CREATE TABLE orders (id serial);" | postgres --single -j postgres > /dev/null
fi
exec postgres -c listen_addresses='*' -c unix_socket_directories="$PGDATA" -c fsync=off
