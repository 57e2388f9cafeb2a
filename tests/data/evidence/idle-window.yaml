# The window has no request and no fault. Right: each check is unknown.
scenario: v1
name: idle-window
duration: 40s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 1s, lasts: 8s}]
expect:
  - {that: "lost_writes == 0", during: 25s..35s}
  - {that: "destroyed_writes == 0", during: 25s..35s}
  - {that: "duplicates == 0", during: 25s..35s}
