scenario: v1
name: own-monitor
duration: 30s
components:
  db:
    kind: kv-store
    protocol: primary-backup
    primary-backup: {arbiter: {by: monitors, interval: 1s, quorum: 2}, election-timeout: 5s}
workload: [{name: users, target: db, rate: 50/s}]
faults: [{id: dies, at: 10s, inject: crash, roles: [primary]}]
expect: [{that: rto > 5s}, {that: rto < 12s}]
