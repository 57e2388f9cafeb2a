scenario: v1
name: sample
seed: 7
duration: 60s
warmup: 2s

topology:
  regions:
    eu: {cloud: aws, zones: [a, b], nodes: [n1, n2, n3]}
    us: {cloud: gcp, nodes: 2}
  links:
    - between: [eu, us]
      latency: {p50: 40ms, p99: 90ms}
      loss: 0.1%
    - within: [eu, us]
      latency: 1ms

components:
  store:
    kind: kv-store
    runs-on: [eu, us]
    protocol: raft

workload:
  - name: shoppers
    clients: {eu: 3, us: 3}
    target: store
    rate: 100/s
    keys: {count: 20, pick: uniform}
    mix: {read: 60%, write: 40%}
    timeout: 1s

faults:
  - id: cut
    at: 20s
    for: 10s
    inject: partition
    groups: [[eu], [us]]

check:
  - history: shoppers
    models: [linearizable]

expect:
  - that: availabilty(region=eu) >= 90%
    during: cut
  - that: history(shoppers) is linearizable
  - that: lost_wirtes == 0
  - that: p99(latancy) < 50ms
  - that: maen(latency) < 50ms
