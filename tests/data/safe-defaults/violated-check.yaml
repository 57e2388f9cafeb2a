# The history is not linearizable, although the expectation holds.
scenario: v1
name: violated-check
duration: 10s
components:
  db: {kind: kv-store, protocol: primary-backup, primary-backup: {mode: async, shipping-delay: 500ms}}
workload: [{name: users, target: db, rate: 20/s, reads: {from: replica}}]
check: [{history: users, models: [linearizable]}]
expect: [{that: availability > 99%}]
