# Ten checks, 2 min apart, must fail.
scenario: v1
name: slow-checks
duration: 20s
topology: {regions: {east: {nodes: 1}, west: {nodes: 1}, internet: {}}}
components: {api: {kind: service}, dns: {kind: traffic-router, target: api, order: [east, west], dns-ttl: 10s, health: {every: 2m, unhealthy-after: 10}}}
workload: [{name: users, target: dns, clients: {internet: 10}, rate: 4/s}]
