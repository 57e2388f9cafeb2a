# Must pass, with equal counts. Commits share slow syncs, which lie for the last second.
scenario: v1
name: group-commit
seed: 2
duration: 4s
warmup: 1s
components:
  db: {kind: postgres, stored: {sql: select n from t}}
  api:
    kind: dotnet
    app: APP
    args: [steps]
    env: {Server: "{db};Pooling=true;Maximum Pool Size=10", Start: "create table t(n bigint)", Write: "insert into t values (@value)"}
    write: {post: "/{value}"}
workload: [{name: users, target: api, rate: 100/s, starts: 1s, keys: {count: 1}, mix: {write: 100%}}]
faults:
  - {id: f1, at: 1s, for: 2s, inject: disk-latency, add: 30ms, nodes: [db-1]}
  - {id: f2, at: 2s, for: 1050ms, inject: lying-fsync, nodes: [db-1]}
  - {id: f3, at: 3000ms, for: 100ms, inject: crash, nodes: [db-1]}
expect: [{that: lost_writes >= 60}, {that: lost_writes <= 130}, {that: rolled_back_writes >= 60}, {that: rolled_back_writes <= 130}]
