# A control: the only replica of the service is gone.
scenario: v1
name: one-server
duration: 20s
topology: {regions: {eu: {nodes: [a1, d1]}}}
components: {api: {kind: service, runs-on: [a1], calls: [db]}, db: {kind: kv-store, consistency: linearizable, runs-on: [d1]}}
workload: [{name: users, target: api, rate: 4/s}]
