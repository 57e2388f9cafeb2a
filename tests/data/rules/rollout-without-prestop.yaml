# Each of 4 pods gets 20 requests a second for about 0.5 s after it has stopped, so about 40 fail.
scenario: v1
name: rollout-without-prestop
duration: 60s
components:
  shop: {kind: cluster, deployments: {web: {replicas: 4, service: {workers: 4, service-time: 20ms}}}}
workload: [{name: users, target: shop.web, clients: 20, rate: 80/s, mix: {read: 100%}}]
faults: [{id: release, at: 10s, inject: rollout, component: shop.web, version: v2}]
expect: [{that: refused > 20}, {that: refused < 60}]
