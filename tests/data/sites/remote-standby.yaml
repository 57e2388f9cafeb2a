# The product replaces a primary in its region by itself. The operator needs 2 min + 8 min for the other region, plus
# the time to notice. A partition between the regions needs neither.
scenario: v1
name: remote-standby
duration: 13m
matrix: {store: [patroni, mysql-orchestrator, redis-sentinel, mongodb]}
topology: {regions: {east: {zones: [a, b, c]}, west: {zones: [a]}, internet: {}}}
components:
  db: {product: "${store}", servers: {east: 3, west: 1}, promote: {decision: 2m, takes: 8m}}
workload: {clients: {internet: 4}, rate: 2/s, keys: 100000, timeout: 3s}
designs:
  primary: {duration: 5m, faults: [{id: out, at: 30s, inject: crash, target: db, role: primary}]}
  partition: {duration: 5m, faults: [{id: out, at: 30s, for: 4m, inject: partition, groups: [[east], [west]]}]}
  region: {faults: [{id: out, at: 30s, inject: region-outage, region: east}]}
  node-then-region:
    faults: [{at: 10s, inject: crash, node: db-east-1}, {id: out, at: 2m, inject: region-outage, region: east}]
expect:
  - {that: rto < 120s, when: {design: primary}}
  - {that: availability > 99% and lost_writes == 0, when: {design: partition}}
  - {that: 600s < rto < 645s, during: out, when: {design: region}}
  - {that: 600s < rto < 645s, during: out, when: {design: node-then-region}}
