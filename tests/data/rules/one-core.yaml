# One core cannot do more than 1,000 requests of 1 ms a second, whichever key charges them.
scenario: v1
name: one-core
duration: 5s
topology: {message-cost: 1ms, regions: {eu: {nodes: [n1], cores: 1}}}
components:
  a: {kind: kv-store, protocol: raft}
  b: {kind: kv-store, protocol: raft, cpu: {read: 1ms, write: 1ms, max-wait: 60s}}
workload:
  - {name: wa, target: a, rate: 800/s, timeout: 60s}
  - {name: wb, target: b, rate: 800/s, timeout: 60s}
expect: [{that: throughput < 1050/s}]
