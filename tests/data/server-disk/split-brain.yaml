# Must not pass: a forced promotion loses the old primary's later commits.
scenario: v1
name: split-brain
seed: 2
duration: 12s
warmup: 1s
components:
  db: {kind: postgres, replicas: 2, stored: {sql: select n from t}}
  api:
    kind: dotnet
    app: APP
    args: [steps]
    env: {Server: "{db}", Start: "create table t(n bigint)", Write: "insert into t values (@value)"}
    write: {post: "/{value}"}
workload: [{name: users, target: api, rate: 5/s, starts: 1s, keys: {count: 1}, mix: {write: 100%}}]
faults: [{id: split, at: 3s, for: 6s, inject: forced-split-brain}]
expect: [{that: lost_writes == 0}]
