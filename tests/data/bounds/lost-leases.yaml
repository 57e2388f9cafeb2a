# The network is too slow for the leaders to renew their leases. The short retry period allows a short renew deadline.
scenario: v1
name: lost-leases
duration: 10s
topology: {regions: {lab: {nodes: 3}}}
components:
  shop:
    kind: cluster
    control-plane: 3
    leader-election: {renew-deadline: 10s, retry-period: 100ms}
    deployments: {db: {replicas: 0}, web: {replicas: 1, pull: 0s}}
  groups:
    kind: operator
    runs: shop.db
    replicas: 2
    leader-election: {renew-deadline: 10s, retry-period: 100ms}
    objects: [{name: a}]
workload: []
faults:
  - {id: slow, inject: latency, add: 2s, at: 3s, for: 3s}
