# The isolated primary acknowledges writes that cannot survive, although the partition never heals.
scenario: v1
name: partition-to-the-end
duration: 70s
topology: {regions: {eu: {nodes: [p1, p2, p3, w1]}}}
components:
  api: {kind: service, runs-on: [w1], calls: [pg]}
  pg: {kind: kv-store, failover: patroni, runs-on: [p1, p2, p3]}
workload: [{name: orders, target: api, rate: 50/s, mix: {read: 0%, write: 100%}, keys: {count: 100000}}]
faults: [{id: cut, at: 8s, inject: partition, groups: [[p1], [p2, p3]]}]
expect: [{that: lost_writes > 400}, {that: rolled_back_writes > 400}, {that: rpo > 9s}]
