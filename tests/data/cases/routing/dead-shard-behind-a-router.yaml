# Two of four shards die with their cloud, and a router still finds the servers that have the other two.
scenario: v1
name: dead-shard-behind-a-router
duration: 40s
params: {routing: proxy, lost: aws}
matrix: {routing: [proxy, any-node, client], lost: [aws, gcp]}
topology: {regions: {a: {cloud: aws, nodes: 2}, g: {cloud: gcp, nodes: 2}, net: {}}}
components:
  db: {kind: database, shards: 4, routing: "${routing}", replication: {factor: 1, consistency: eventual}}
  edge: {kind: traffic-router, target: db, order: [a, g], dns-ttl: 2s, health: {every: 1s, timeout: 500ms}}
workload: [{name: users, clients: {net: 6}, target: edge, rate: 50/s, keys: {count: 2000}}]
faults: [{id: out, at: 5s, inject: cloud-outage, cloud: "${lost}"}]
expect:
  - {that: "availability > 42%", during: 15s..38s}
  - {that: "availability < 58%", during: 15s..38s}
