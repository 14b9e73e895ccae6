# A regional service does not notice the loss of a zone. A group of one is replaced after detection and startup. A
# Multi-AZ database stalls until it drops its standby. Two of three members are in the lost zone, or only one. What is
# in an unknown zone is assumed to be hit.
scenario: cloud-survives-a-zone
horizon: 3h
places: [eu/a, eu/b, eu/c]
components:
  objects: {type: external, in: [eu/b, eu/c]}
  table: {type: external, in: eu}
  group: {in: [eu/a, eu/b], replicas: 1..1}
  db: {type: database, in: eu/a, standby: {in: eu/b, sync: true, optional: true}}
  most: {in: {eu/a: 1, eu/b: 2}, quorum: majority}
  few: {in: {eu/b: 1, eu/a: 2}, quorum: majority}
  somewhere: {type: database, in: [eu/a, eu/b]}
  together: {in: eu, replicas: 3, one_place: true}
capabilities: {regional: [objects, table], replaced: group, multi-az: db}
faults:
  zone-lost: {at: 10min, for: 1h, down: eu/b}
  region-lost: {at: 179min, down: eu}
expect:
  regional: {outage: regional, is: 55s..1min}
  replaced: {outage: replaced, is: 135s..170s}
  multi-az: {outage: multi-az, is: 75s..95s}
  counted-most: {downtime: most, is: 62min..63min}
  counted-few: {downtime: few, is: 1min..65s}
  unknown-one: {downtime: somewhere, is: 62min}
  unknown-all: {downtime: together, is: 62min}
