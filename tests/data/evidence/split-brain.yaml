# Two primaries diverge from 10 s to the end. Right: no pass.
scenario: v1
name: split-brain
duration: 40s
topology: {regions: {east: {nodes: [a]}, west: {nodes: [b]}}, links: [{between: [east, west], latency: 30ms}]}
components: {db: {kind: database, primary: a, replicas: [b], replication: {mode: async}, promote: {policy: manual}}}
workload: [{name: users, target: db, clients: {east: 2, west: 2}, rate: 20/s, keys: {count: 10000}}]
faults: [{id: p, at: 10s, inject: promote, nodes: [b]}]
expect:
  - {that: "converged within 5s"}
