# Must pass without a failover. The primary is nearly always in a sync, but answers between two.
scenario: v1
name: busy-redis
seed: 2
duration: 6s
warmup: 1s
components:
  db: {kind: redis, replicas: 2, down-after: 1s, settings: {appendonly: "yes", appendfsync: "always"}, stored: {command: LRANGE t 0 -1}}
  api:
    kind: dotnet
    app: APP
    args: [steps]
    env: {Server: "{db}", Write: "RPUSH t @value"}
    write: {post: "/{value}"}
workload: [{name: users, target: api, rate: 50/s, starts: 1s, keys: {count: 1}, mix: {write: 100%}}]
faults:
  - {id: f1, at: 1s, for: 5s, inject: disk-latency, add: 100ms, nodes: [db-1]}
expect: [{that: lost_writes == 0}, {that: rolled_back_writes == 0}, {that: availability >= 100%}, {that: never failover}]
