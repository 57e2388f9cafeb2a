# A reconciler needs both its class and its assembly.
scenario: v1
name: values
duration: 4s
components:
  shop: {kind: cluster, deployments: {db: {replicas: 0}}}
  groups:
    kind: operator
    runs: shop.db
    objects: [{name: a}]
    reconciler: {type: My.Reconciler, assembly: VALUE}
workload: []
