# Each request holds memory, so the base decides how many requests an instance survives.
scenario: v1
name: full-memory
duration: 4s
topology: {regions: {lab: {nodes: 2}}}
components:
  web: {kind: service, service-time: 500ms, memory: {limit: 300MiB, base: 1MiB, request: 20MiB}}
workload:
  - {name: users, target: web, rate: 10/s}
