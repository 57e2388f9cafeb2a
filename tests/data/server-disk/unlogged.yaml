# Must not pass: crash recovery empties an unlogged table.
scenario: v1
name: unlogged
seed: 2
duration: 12s
warmup: 1s
components:
  db: {kind: postgres, stored: {sql: select n from t}}
  api:
    kind: dotnet
    app: APP
    args: [steps]
    env: {Server: "{db}", Start: "create unlogged table t(n bigint)", Write: "insert into t values (@value)"}
    write: {post: "/{value}"}
workload: [{name: users, target: api, rate: 5/s, starts: 1s, keys: {count: 1}, mix: {write: 100%}}]
faults: [{id: outage, at: 6s, for: 1s, inject: crash, nodes: [db-1]}]
expect: [{that: rolled_back_writes == 0}]
