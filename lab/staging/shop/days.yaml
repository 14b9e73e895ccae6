# The weekly days of the shop in three zones.
bad_days: shop-days
days:
  - name: features-bloated
    title: the feature file is too large
    phases: [{bad_version: any config, for: 4s}]
  - name: zone-lost
    title: zone-c is lost
    phases: [{down: zone-c, for: 15s}]
  - name: database-slow
    title: the database is slow
    phases: [{slow: any database, by: 300ms, for: 6s}]
