# The first leader is beside the clients, so a write takes one round trip of 80 ms between regions, and not two.
scenario: v1
name: home-leader
duration: 10s
warmup: 3s
topology:
  regions: {east: {nodes: 1}, west: {nodes: 1}, south: {nodes: 1}}
  home: west
  links: [{between: [east, west], latency: 40ms}, {between: [east, south], latency: 40ms}, {between: [west, south], latency: 40ms}]
matrix: {seed: [1, 2, 3]}
designs:
  raft: {components: {db: {kind: kv-store, protocol: raft}}}
  shards: {components: {db: {kind: database, shards: 4}}}
  transactions: {components: {db: {kind: database, shards: 4, isolation: serializable}}}
  standbys: {components: {db: {kind: database, shards: 4, replication: {mode: sync}}}}
workload: [{name: users, target: db, clients: {west: 2}, rate: 5/s, mix: {write: 100%}, keys: {count: 1000}}]
expect: [{that: p90(latency) < 150ms}]
