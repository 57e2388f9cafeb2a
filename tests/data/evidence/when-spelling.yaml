# 1000ms is 1s, so the first check applies. Right: a failure.
scenario: v1
name: when-spelling
duration: 40s
params: {t: 1s}
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, timeout: "${t}"}]
faults: [{id: out, at: 10s, for: 15s, inject: crash, service: db}]
expect:
  - {that: "availability > 99%", when: {t: 1000ms}}
  - {that: "lost_writes == 0"}
