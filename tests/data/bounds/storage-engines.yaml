# Databases whose small tables do not fit into memory, and whose nodes restart.
scenario: v1
name: storage-engines
duration: 6s
topology: {regions: {lab: {nodes: [n1, n2, n3]}}}
components:
  db:
    kind: database
    storage: {data: 16MiB, memory: 8MiB, indexes: 1, queries: [{prefix: q, rows: 5, index: 1}]}
    disk: {iops: 1000, read-latency: 2ms}
designs:
  btree: {}
  lsm: {components: {db: {workers: 50, storage: {engine: lsm, memtable: 1MiB}}}}
  transactions: {components: {db: {isolation: read-committed}}}
  standbys: {components: {db: {isolation: read-committed, primary: n1, replicas: [n2, n3], workers: 1}}}
workload:
  - {name: users, target: db, rate: 20/s}
  - {name: reports, target: db, rate: 5/s, keys: {prefix: q}}
faults:
  - {id: restart, inject: crash, nodes: [n1, n2, n3], at: 1s, for: 100ms}
