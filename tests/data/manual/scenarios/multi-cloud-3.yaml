scenario: v1
name: dns-failover
duration: 2m
topology: {regions: {east: {cloud: aws, nodes: 2}, west: {cloud: gcp, nodes: 2}, internet: {}}}
components:
  api: {kind: service}
  dns: {kind: traffic-router, target: api, order: [east, west], dns-ttl: 30s, health: {every: 10s, unhealthy-after: 3}}
workload: [{name: users, target: dns, clients: {internet: 50}, rate: 50/s}]
faults: [{id: out, at: 20s, inject: cloud-outage, cloud: aws}]
expect: [{that: rto > 45s}, {that: rto < 65s}]    # 20 to 30 s for three checks, and 30 s of TTL
