# A CDN that caches nothing passes each request on, so only the time until health checks notice is lost.
scenario: cdn-without-hits
places: [north, middle, south]
components:
  edge: {type: cdn, hits: 0%, needs: api}
  api: {in: [north, middle, south], replicas: 6, capacity: 100/s}
capabilities:
  book: {needs: edge}
users:
  fans: {rate: 60/s, uses: book}
horizon: 40min
faults:
  zone: {at: 1min, for: 30min, down: north}
expect:
  a-third-for-half-a-minute: {lost_time: book, is: 5s..15s}
