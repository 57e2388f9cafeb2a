# An application reads from the other copy of a cache entry for as long as the nearest one is down.
scenario: v1
name: dead-cache-node
duration: 40s
topology: {regions: {r: {nodes: [d1, c1, c2]}}}
components:
  db: {kind: kv-store, consistency: eventual, runs-on: [d1]}
  cache: {kind: cache, of: db, runs-on: [c1, c2], replicas: 2, timeout: 200ms}
workload: [{name: users, clients: {r: 4}, target: cache, rate: 100/s, keys: {count: 20}, mix: {read: 100%}}]
faults: [{id: crash, at: 5s, inject: crash, nodes: [c1]}]
expect:
  - {that: "max(latency) < 50ms", during: 10s..40s}
