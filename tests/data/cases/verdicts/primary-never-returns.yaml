# Writes that only the dead primary had are rolled back whether or not it returns: 2 s at 50/s.
scenario: v1
name: primary-never-returns
duration: 70s
topology: {regions: {eu: {nodes: [p1, p2, p3, w1]}}}
components:
  api: {kind: service, runs-on: [w1], calls: [pg]}
  pg: {kind: kv-store, failover: patroni, runs-on: [p1, p2, p3]}
workload: [{name: orders, target: api, rate: 50/s, mix: {read: 0%, write: 100%}, keys: {count: 100000}}]
faults:
  - {id: lag, at: 8s, for: 2s, inject: partition, groups: [[p1], [p2, p3]]}
  - {id: die, at: 10s, inject: crash, nodes: [p1]}
expect:
  - {that: rolled_back_writes > 80}
  - {that: rolled_back_writes < 120}
  - {that: rpo == 0s, during: lag}
  - {that: rpo > 1900ms, during: die}
  - {that: rpo < 2100ms, during: die}
