# With client routing, a service remembers the leader of each shard, so a read takes one round trip to it.
scenario: v1
name: leader-per-shard
duration: 10s
warmup: 4s
topology:
  regions: {data: {nodes: 6}, apps: {nodes: 1}}
  links: [{between: [data, apps], latency: 10ms}]
components:
  db: {kind: database, runs-on: [data], shards: 6, routing: client, replication: {factor: 3}}
  api: {kind: service, runs-on: [apps], calls: [db], workers: 20}
workload: [{name: users, clients: {apps: 4}, target: api, rate: 100/s, keys: {count: 1000}}]
expect:
  - {that: "p99(latency) < 35ms"}
