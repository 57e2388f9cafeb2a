# Each of ten clients keeps the address for a random rest of 15 min.
scenario: v1
name: dns-ttl-15m
duration: 20s
topology: {regions: {east: {nodes: 1}, west: {nodes: 1}, internet: {}}}
components: {api: {kind: service}, dns: {kind: traffic-router, target: api, order: [east, west], dns-ttl: 15m}}
workload: [{name: users, target: dns, clients: {internet: 10}, rate: 4/s}]
