# While there is a primary, primaryPreferred reads only from it, however far the secondaries lag.
scenario: v1
name: preferred-primary
duration: 25s
topology: {regions: {dc: {zones: [a, b, c]}}}
components: {db: {product: mongodb, w: 1, readPreference: primaryPreferred}}
workload: [{name: users, target: db, clients: {b: 2, c: 2}, rate: 40/s, keys: {count: 3}}]
faults: [{id: lag, at: 2s, inject: replication-lag, zones: [b, c], add: 8s}]
expect: [{that: stale_reads == 0}]
