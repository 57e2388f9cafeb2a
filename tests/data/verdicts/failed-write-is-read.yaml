scenario: v1
name: failed-write-is-read
# Cassandra with QUORUM reads and writes. Can a read return a write that is still in progress, and then fails?
duration: 30s
components:
  db: {product: cassandra, consistency_level: QUORUM}
workload:
  - {name: users, target: db, clients: 6, rate: 100/s, keys: {count: 5}}
faults:
  - {id: lossy, at: 10s, for: 10s, inject: packet-loss, loss: 30%}
check:
  - {history: users, models: [all], severity: warn}
expect:
  - that: stale_reads == 0
  - that: history(users) is monotonic-reads
