scenario: v1
name: lagging
duration: 30s
components: {db: {kind: kv-store, protocol: primary-backup, primary-backup: {mode: async, shipping-delay: 100ms}}}
workload: [{name: users, target: db, rate: 20/s, lasts: 20s}]
expect: [{that: converged within 1s, during: 20s..30s}]
