scenario: v1
name: old-primary
duration: 100s
params: {min: 2}
topology:
  regions: {dc1: {nodes: 2}, dc2: {nodes: 3}}
  links: [{between: [dc1, dc2], latency: 5ms}]
components:
  redis: {product: redis-sentinel, quorum: 2, min-replicas-to-write: "${min}"}
workload: [{name: app, target: redis, clients: {dc1: 2, dc2: 2}, rate: 20/s, mix: {write: 100%}, keys: {count: 100000}}]
designs:
  split: {faults: [{id: f, at: 10s, for: 60s, inject: partition, groups: [[dc1], [dc2]]}]}
