# Must pass. At 50 writes per second, everysec loses up to a second, and "no" loses all 2.9 s.
scenario: v1
name: redis-durability
seed: 2
duration: 6s
warmup: 1s
params: {sync: always, power: true}
matrix: {sync: [always, everysec, "no"], power: [true, false]}
components:
  db: {kind: redis, settings: {appendonly: "yes", appendfsync: "${sync}"}, stored: {command: LRANGE t 0 -1}}
  api:
    kind: dotnet
    app: APP
    args: [steps]
    env: {Server: "{db}", Write: "RPUSH t @value"}
    write: {post: "/{value}"}
workload: [{name: users, target: api, rate: 50/s, starts: 1s, keys: {count: 1}, mix: {write: 100%}}]
faults: [{id: outage, at: 3900ms, for: 100ms, inject: crash, nodes: [db-1], lose-unsynced: "${power}"}]
expect:
  - {that: lost_writes == 0, when: {power: false}}
  - {that: lost_writes == 0, when: {power: true, sync: always}}
  - {that: lost_writes > 20, when: {power: true, sync: everysec}}
  - {that: lost_writes < 70, when: {power: true, sync: everysec}}
  - {that: lost_writes > 100, when: {power: true, sync: "no"}}
  - {that: rolled_back_writes == 0, when: {power: false}}
  - {that: rolled_back_writes == 0, when: {power: true, sync: always}}
  - {that: rolled_back_writes > 20, when: {power: true, sync: everysec}}
  - {that: rolled_back_writes > 100, when: {power: true, sync: "no"}}
