scenario: v1
name: raft
seed: 1
duration: 10s
topology:
  regions:
    lab: {nodes: [n1, n2, n3, n4, n5]}
  links:
    - within: [lab]
      latency: {p50: 500us, p99: 2ms}
components:
  store: {kind: kv-store, consistency: linearizable, disk: {fsync: {p50: 1ms, p99: 3ms}}, raft: {}}
workload:
  - name: clients
    clients: {lab: 20}
    target: store
    rate: 1000/s
    keys: {count: 100, pick: uniform}
    mix: {read: 50%, write: 50%}
expect:
  - that: history(clients) is linearizable
