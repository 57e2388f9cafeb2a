scenario: v1
name: failover
duration: 90s
warmup: 2s
params: {mode: async, across: off}
matrix:
  include: [{mode: async, across: off}, {mode: semi-sync, across: zone}]
topology:
  regions: {east: {zones: [a, b, c]}}
components:
  db: {product: patroni, replication: {mode: "${mode}", ack-across: "${across}"}}
workload:
  - {name: users, target: db, rate: 50/s}
faults:
  - {id: cut, at: 10s, for: 50s, inject: partition, groups: [[a], [b, c]]}
expect:
  - {that: availability >= 99%, during: steady}     # before the fault
  - {that: rto < 45s}                               # recovery time
  - {that: lost_writes == 0, when: {mode: semi-sync}}
  - {that: lost_writes > 0, when: {mode: async}}
reached: [failover]                                 # the run fails if no failover happens
