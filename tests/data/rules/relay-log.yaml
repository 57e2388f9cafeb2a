# orchestrator does not wait for a relay log by default, so the unapplied writes are lost.
scenario: v1
name: relay-log
duration: 90s
params: {waits: false}
matrix: {waits: [false, true]}
components:
  db:
    product: mysql-orchestrator
    replica_parallel_workers: 0
    DelayMasterPromotionIfSQLThreadNotUpToDate: ${waits}
    disk: {fsync: 30ms}
workload: [{name: users, target: db, rate: 60/s, mix: {write: 100%}, keys: {count: 9999}}]
faults: [{id: crash, at: 10s, inject: crash, roles: [primary]}]
expect:
  - {that: lost_writes > 100, when: {waits: false}}
  - {that: lost_writes == 0, when: {waits: true}}
