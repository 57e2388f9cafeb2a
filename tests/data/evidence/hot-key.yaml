# A write is always in flight, but each one arrives in 80 ms. Right: a pass.
scenario: v1
name: hot-key
duration: 40s
topology: {regions: {east: {nodes: [a]}, west: {nodes: [b, c]}}, links: [{between: [east, west], latency: 80ms}]}
components: {db: {kind: database, primary: a, replicas: [b, c], replication: {mode: async}, promote: {policy: manual}}}
workload: [{name: users, target: db, clients: {east: 4}, rate: 200/s, keys: {count: 1}}]
faults: [{id: p, at: 10s, for: 1s, inject: crash, nodes: [c]}]
expect:
  - {that: "converged within 5s"}
  - {that: "converged within 5s", after: p}
