scenario: v1
name: cluster
workload: [{name: users, target: shop.web, clients: {lab: 1}, rate: 1/s, mix: {read: 100%} }]
duration: 20m
topology: {regions: {lab: {nodes: 50 } } }
components:
  shop:
    kind: cluster
    control-plane: 1
    deployments: {web: {replicas: 200, hpa: {min: 200, max: 400 } } }
  watch: {kind: monitoring, targets: [shop.web], alerts: [{name: silent, expr: "up == 0"}]}
expect: [{that: "max(shop.ready) == 200"}, {that: availability > 99.9%}]
