# No vote can elect the standby, so the primary goes on without it after 'view-timeout'.
scenario: v1
name: manual-sync-standby
duration: 20s
topology: {regions: {dc: {nodes: [a, b]}}}
components: {db: {kind: database, primary: a, replicas: [b], replication: {mode: sync}, promote: {policy: manual}}}
designs: {by-hand: {}, timed: {components: {db: {promote: {decision: 5s}}}}}
workload: [{name: users, target: db, rate: 50/s, mix: {write: 100%}, keys: {count: 10000}}]
faults: [{id: dies, at: 10s, inject: crash, nodes: [b]}]
expect: [{that: availability == 100%}, {that: max(latency) < 700ms}]
