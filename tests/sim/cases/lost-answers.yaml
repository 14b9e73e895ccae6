# Each of the 600 calls in a minute loses its answer three times, so it is executed three times.
scenario: lost-answers
horizon: 5min
components:
  web: {needs: {payment: {retries: 2}}}
  payment: {}
capabilities: {buy: web}
users: {people: {rate: 10/s, uses: buy}}
faults: {lost: {at: 1min, for: 1min, failing: payment, with: response_loss}}
expect:
  down: {outage: buy, is: 58s..62s}
  repeated: {duplicates: payment, is: 500..700}
  during-the-fault: {duplicate_time: payment, is: 1min}
