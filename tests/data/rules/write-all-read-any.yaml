scenario: v1
name: write-all-read-any
# A write waits for every replica that is available, and reads go to any replica. Are reads always up to date?
duration: 30s
topology: {regions: {dc: {zones: [a, b, c]}}}
components:
  db: {kind: kv-store, protocol: primary-backup, primary-backup: {mode: sync, reads: any, primary: a}}
workload:
  - {name: users, target: db, clients: {a: 2, b: 2, c: 2}, rate: 100/s}
faults:
  - {id: split, at: 10s, for: 10s, inject: partition, groups: [[a, b], [c]], clients: spared}
expect:
  - {that: stale_reads == 0, during: steady}
  - {that: stale_reads > 50, during: split}
  - {that: availability(op=write) > 90%, during: 12s..19s}
