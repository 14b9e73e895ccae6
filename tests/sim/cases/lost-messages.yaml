# Messages that wait are lost when the queue is emptied.
scenario: lost-messages
horizon: 2h
components: {broker: {type: queue, needs: worker}, worker: {startup: 0s}}
capabilities: {order: broker}
users: {shoppers: {rate: 10/s, uses: order}}
faults:
  stuck: {at: 10min, for: 1h, down: worker}
  purge: {at: 40min, empty: broker}
expect: {half-an-hour: {data_lost: broker, is: 29min59s..30min}} # since the first of them came
