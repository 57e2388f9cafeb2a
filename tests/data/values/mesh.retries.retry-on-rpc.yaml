# A service fails, is overloaded and crashes.
scenario: v1
name: values
duration: 4s
components:
  api: {kind: service, workers: 2, queue: {limit: 2}, service-time: exponential(40ms), errors: 30%, rpc: {}}
  front: {kind: service, workers: 100, calls: [api], rpc: {}}
  net: {kind: mesh, of: [front, api], retries: {retry-on: VALUE}}
workload: [{name: users, target: front, rate: 100/s}]
faults: [{id: f, at: 2s, inject: crash, service: api}]
