# Once its checks have ejected every server, HAProxy answers 503 at once.
scenario: v1
name: all-ejected
duration: 40s
components:
  api: {kind: service, replicas: 2}
  lb: {kind: service, replicas: 1, calls: [api], call-timeout: 5s, balance: {by: round-robin, check: {inter: 1s, fall: 2, rise: 2}}}
workload: [{name: users, target: lb, rate: 20/s, arrival: constant, timeout: 3s}]
faults: [{id: hang, at: 5s, for: 30s, inject: pause, service: api}]
expect: [{that: lost < 120}]    # only the requests of the 4 to 5 s before the ejection time out
