# Half of the web servers are cut off from both stores. Their retries and their second call start from the same side, so
# half of the requests succeed. That also holds behind `one_of`, and for a need that a fault names.
scenario: partition-keeps-sides
horizon: 10min
places: [a, b]
components:
  web: {in: [a, b], retries: 2, needs: [store, other]}
  chooser: {in: [a, b], retries: 2, needs: either}
  named: {in: [a, b], retries: 2, needs: store}
  either: {one_of: [store, other]}
  store: {in: a}
  other: {in: a}
capabilities: {plain: web, chosen: chooser, by-name: named}
users: {people: {rate: 90/s, uses: [plain, chosen, by-name]}}
faults:
  split: {at: 0s, cut_off: a, towards: b}
  unused: {every: 1y, for: 1min, down: named/store}
expect:
  plain: {success_ratio: plain, is: 48%..52%}
  chosen: {success_ratio: chosen, is: 48%..52%}
  by-name: {success_ratio: by-name, is: 48%..52%}
