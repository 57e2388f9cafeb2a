# The only replica is down for 0.5 s, so HTTP clients fail 50 of 1,000 requests.
scenario: v1
name: refused-connection
duration: 10s
components: {api: {kind: service, replicas: 1}}
workload: [{name: users, target: api, rate: 100/s, arrival: constant}]
faults: [{id: down, at: 5s, for: 500ms, inject: crash, service: api}]
expect: [{that: availability > 94%}, {that: availability < 96%}]
