# Stores that order writes by their timestamps, while the clocks of one region jump.
scenario: v1
name: jumping-clocks
duration: 4s
topology: {regions: {west: {nodes: [w1, w2, w3]}, east: {nodes: [e1, e2, e3]}}}
components:
  store: {kind: kv-store, consistency: eventual, multi-leader: {stamp: wall-clock}}
  table: {kind: kv-store, consistency: eventual, multi-leader: {regional: {lag: 100ms, lease: 500ms}}}
workload:
  - {name: users, target: store, rate: 20/s, keys: {count: 1}}
  - {name: shoppers, target: table, rate: 10/s}
faults:
  - {id: jump, inject: clock-jump, regions: [west], by: 1s, at: 1s}
  - {id: cut, inject: partition, groups: [[w1], [w2, w3, east]], at: 2s, for: 1s}
