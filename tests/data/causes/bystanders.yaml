# The fault overloads the service. 'report' sends only a few requests, and 'batch' starts long after the overload.
scenario: v1
name: bystanders
duration: 40s
components: {api: {kind: service, workers: 1, service-time: 50ms}}
workload:
  - {name: users, target: api, rate: 8/s}
  - {name: report, target: api, rate: 10/s, starts: 21s, lasts: 300ms}
  - {name: batch, target: api, rate: 10/s, starts: 30s, lasts: 3s}
faults: [{id: slow, at: 20s, inject: slow-service, service: api, add: 200ms}]
