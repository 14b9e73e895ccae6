# A late queue still accepts messages, so a deep check passes, and all 72,000 requests leave theirs.
scenario: late-queue-fails-no-deep-check
horizon: 1h
components:
  web: {needs: [jobs: {within: 2min}], health_check: {deep: true}}
  jobs: {type: queue, needs: worker}
  worker: {threads: 8, startup: 0s}
capabilities: {order: web}
users: {people: {rate: 20/s, uses: order}}
faults: {loss: {at: 5min, for: 20min, down: worker}}
expect:
  sent: {messages_accepted: jobs, is: 71000..73000}
