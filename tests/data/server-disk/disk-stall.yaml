# Must not pass: no commit returns while the disk stalls.
scenario: v1
name: disk-stall
seed: 2
duration: 12s
warmup: 1s
components:
  db: {kind: postgres, stored: {sql: select n from t}}
  api:
    kind: dotnet
    app: APP
    args: [steps]
    env: {Server: "{db}", Start: "create table t(n bigint)", Write: "insert into t values (@value)"}
    write: {post: "/{value}"}
workload: [{name: users, target: api, rate: 5/s, starts: 1s, keys: {count: 1}, mix: {write: 100%}}]
faults: [{id: stall, at: 3s, for: 7s, inject: disk-stall, nodes: [db-1]}]
expect: [{that: availability >= 99%}]
