# Stores whose CPUs are overloaded.
scenario: v1
name: cpu-costs
duration: 3s
topology: {regions: {lab: {nodes: [n1, n2, n3], cores: 4}}}
components:
  store: {kind: kv-store, protocol: raft, cpu: {read: 40ms, write: 60ms, threads: 2}}
  db: {kind: database, cpu: {read: 40ms, write: 60ms, threads: 2}}
  cache: {kind: cache, of: db, nodes: 1, cpu: {read: 20ms, write: 20ms, threads: 2}}
  sql: {kind: database, isolation: serializable, cpu: {read: 40ms, write: 60ms, threads: 2}}
workload:
  - {name: direct, target: store, rate: 100/s}
  - {name: cached, target: cache, rate: 100/s}
  - {name: clerks, target: sql, rate: 100/s}
