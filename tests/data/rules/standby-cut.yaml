# A real standby that was cut off for 15 s was 26.6 s stale.
scenario: v1
name: standby-cut
duration: 50s
topology: {regions: {dc: {nodes: [n1, n2, a1, a2, a3]}}}
components:
  db: {product: patroni, runs-on: [n1, n2], primary-backup: {primary: n1, arbiter: {runs-on: [a1, a2, a3]}}}
workload:
  - {name: writer, target: db, rate: 20/s, arrival: constant, mix: {write: 100%}, keys: {count: 1}}
  - {name: reader, target: db, rate: 10/s, mix: {read: 100%}, keys: {count: 1}, reads: {from: replica}}
faults: [{id: cut, at: 10s, for: 15s, inject: partition, groups: [[n1], [n2]]}]
expect: [{that: max(staleness) > 25s}, {that: max(staleness) < 29s}]
