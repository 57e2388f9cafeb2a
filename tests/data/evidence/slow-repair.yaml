# The replicas need 1 s after the heal, as the second check shows. Right: both fail.
scenario: v1
name: slow-repair
duration: 60s
topology: {regions: {lab: {nodes: [a,b,c]}}}
components: {db: {kind: kv-store, protocol: quorum, quorum: {anti-entropy-interval: 20s}}}
workload: [{name: users, target: db, rate: 20/s, mix: {write: 100%}, keys: {count: 10000}}]
faults: [{id: cut, at: 5s, for: 5s, inject: crash, nodes: [a]}]
expect:
  - {that: "converged within 100ms"}
  - {that: "converged within 100ms", after: cut, severity: warn}
