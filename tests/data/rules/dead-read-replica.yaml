scenario: v1
name: dead-read-replica
# The application splits reads round robin over two MySQL replicas, with no health check. One replica dies.
duration: 40s
components:
  db: {product: mysql-orchestrator}
workload:
  - {name: readers, target: db, rate: 100/s, mix: {read: 100%}, reads: {from: replica}, roam: 100%, fail-fast: true, keys: {count: 1000, preload: true}}
  - {name: writers, target: db, rate: 10/s, mix: {write: 100%}, keys: {count: 1000, preload: true}}
faults:
  - {id: down, at: 10s, for: 20s, inject: crash, roles: [standby], mode: one}
expect:
  - {that: availability(workload=readers) > 40%, during: down}
  - {that: availability(workload=readers) < 60%, during: down}
  - {that: availability(workload=writers) > 99%, during: down}
