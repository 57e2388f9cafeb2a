# Must pass. With synchronous_commit off, at most 3 x 200 ms of writes are lost. A kill loses them too, from wal_buffers.
scenario: v1
name: postgres-durability
seed: 2
duration: 4s
warmup: 1s
params: {sync: "on", power: true}
matrix: {sync: ["on", "off"], power: [true, false]}
components:
  db: {kind: postgres, settings: {synchronous_commit: "${sync}"}, stored: {sql: select n from t}}
  api:
    kind: dotnet
    app: APP
    args: [steps]
    env: {Server: "{db}", Start: "create table t(n bigint)", Write: "insert into t values (@value)"}
    write: {post: "/{value}"}
workload: [{name: users, target: api, rate: 100/s, starts: 1s, keys: {count: 1}, mix: {write: 100%}}]
faults: [{id: outage, at: 3550ms, for: 100ms, inject: crash, nodes: [db-1], lose-unsynced: "${power}"}]
expect:
  - {that: lost_writes == 0, when: {sync: "on"}}
  - {that: rolled_back_writes == 0, when: {sync: "on"}}
  - {that: lost_writes <= 60, when: {sync: "off"}}
