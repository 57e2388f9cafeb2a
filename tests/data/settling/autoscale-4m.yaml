# One replica serves 10/s of 12/s, and a new one takes 4 min to start.
scenario: v1
name: autoscale-4m
duration: 20s
topology: {regions: {eu: {nodes: [a1, a2, a3, a4]}}}
components: {api: {kind: service, replicas: 2, workers: 1, service-time: 100ms, queue: {limit: 12}, autoscale: {target: {cpu: 80%}, min: 2, max: 4, startup: 4m}}}
workload: [{name: users, target: api, clients: {eu: 4}, rate: 12/s, timeout: 2s}]
