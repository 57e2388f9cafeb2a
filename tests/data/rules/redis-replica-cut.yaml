# A real replica that was cut off for 30 s was 53 s stale.
scenario: v1
name: redis-replica-cut
duration: 80s
topology: {regions: {dc: {nodes: [n1, n2, a1, a2, a3]}}}
components:
  db: {product: redis-sentinel, runs-on: [n1, n2], primary-backup: {primary: n1, arbiter: {runs-on: [a1, a2, a3]}}}
workload:
  - {name: writer, target: db, rate: 20/s, arrival: constant, mix: {write: 100%}, keys: {count: 1}}
  - {name: reader, target: db, rate: 10/s, mix: {read: 100%}, keys: {count: 1}, reads: {from: replica}}
faults: [{id: cut, at: 10s, for: 30s, inject: partition, groups: [[n1], [n2]]}]
expect: [{that: max(staleness) > 50s}, {that: max(staleness) < 57s}]
