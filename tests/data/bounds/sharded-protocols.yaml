# Shards of the protocols without transactions, whose nodes are isolated and restarted.
scenario: v1
name: sharded-protocols
duration: 12s
topology: {regions: {lab: {nodes: [n1, n2, n3, n4]}}}
designs:
  quorum: {components: {db: {kind: database, replication: {protocol: quorum}, quorum: {copies: 3}}}}
  multi-leader: {components: {db: {kind: database, replication: {protocol: multi-leader}, multi-leader: {}}}}
  crdt: {components: {db: {kind: database, replication: {protocol: crdt}, crdt: {}}}}
  bayou: {components: {db: {kind: database, replication: {protocol: bayou}, causal: {}}}}
  chain: {components: {db: {kind: database, replication: {protocol: chain}, chain: {}}}}
  follower-read: {components: {db: {kind: database, replication: {protocol: follower-read}, bounded-staleness: {max-age: 500ms}}}}
workload:
  - {name: users, target: db, rate: 30/s, roam: 50%, keys: {count: 5}, mix: {read: 50%, write: 40%, delete: 10%}}
faults:
  - {id: first, inject: partition, groups: [[n1], [n2, n3, n4]], at: 1s, for: 2s}
  - {id: second, inject: partition, groups: [[n2], [n1, n3, n4]], at: 3s, for: 2s}
  - {id: restart, inject: crash, at: 7s, for: 100ms}
  - {id: skew, inject: clock-skew, nodes: [n3], offset: 20s, at: 500ms, for: 2s}
