# One worker commits a write in 3.5 syncs of 10 ms, so it applies 29 of the 80 writes a second.
scenario: v1
name: backlog-promotion
duration: 45s
components:
  db:
    product: mysql-orchestrator
    replica_parallel_workers: 1
    DelayMasterPromotionIfSQLThreadNotUpToDate: true
    disk: {fsync: 10ms}
workload: [{name: users, target: db, rate: 80/s, mix: {write: 100%}, keys: {count: 1000}}]
faults: [{id: down, at: 12s, inject: crash, roles: [primary]}]
expect: [{that: availability > 99%, during: 26s..30s}]
