# Writes go to the last entry of `calls`.
scenario: v1
name: d1-calls-order
duration: 30s
topology: {regions: {east: {nodes: 3}, west: {nodes: 3}, s: {nodes: 1}}, links: [{between: [east,s], latency: 1ms},{between: [west,s], latency: 1ms}]}
components:
  orders: {kind: kv-store, consistency: linearizable, runs-on: [east]}
  prices: {kind: kv-store, consistency: linearizable, runs-on: [west]}
  api: {kind: service, runs-on: [s], calls: [prices, orders], workers: 10}
workload: [{name: users, clients: {s: 5}, target: api, rate: 40/s, keys: {count: 100}}]
faults: [{id: out, at: 15s, for: 2s, inject: wipe, regions: [east], restart-after: 2s}]
expect:
  - {that: "lost_writes > 0"}
  - {that: "history(users) is not linearizable"}
