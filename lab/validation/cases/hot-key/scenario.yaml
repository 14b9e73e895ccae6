scenario: hot-key
about: HAProxy (balance uri) spreads keys over three replicas with 4 workers each. One key gets seven times its requests, and overloads its replica.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  shards: {one_of: [hot, second, third], shard_size: 1, health_check: {disabled: true}}
  hot: {takes: 100ms..300ms, threads: 4, backlog: 2048}
  second: {takes: 100ms..300ms, threads: 4, backlog: 2048}
  third: {takes: 100ms..300ms, threads: 4, backlog: 2048}
capabilities:
  profile: {needs: shards}
  star: {needs: hot}
users:
  clients: {rate: 21/s, uses: profile, patience: 3s}
  fans: {rate: 3/s, uses: star, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, busy: fans, by: 7x}
