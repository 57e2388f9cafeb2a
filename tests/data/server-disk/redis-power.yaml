# Must not pass: with appendfsync no, a power failure loses up to 30 s of writes.
scenario: v1
name: redis-power
seed: 2
duration: 12s
warmup: 1s
components:
  cache: {kind: redis, settings: {appendonly: "yes", appendfsync: "no"}, stored: {command: LRANGE t 0 -1}}
  api:
    kind: dotnet
    app: APP
    args: [steps]
    env: {Server: "{cache}", Write: "RPUSH t @value"}
    write: {post: "/{value}"}
workload: [{name: users, target: api, rate: 20/s, starts: 1s, keys: {count: 1}, mix: {write: 100%}}]
faults: [{id: power, at: 5900ms, for: 1s, inject: crash, nodes: [cache-1]}]
expect: [{that: lost_writes == 0}]
