# https://github.com/patroni/patroni/issues/2587
# A standby cluster is promoted while the primary cluster runs. Is that a split brain? Yes, because each has its own DCS.
# The model has one DCS, so the screen must say why it loses nothing.
# screen: all regions share one DCS
scenario: v1
name: promoted-standby-site
duration: 15s
topology: {regions: {a: {nodes: [a1, a2]}, b: {nodes: [b1, b2]}}, links: [{between: [a, b], latency: 10ms}]}
components: {db: {product: patroni, primary: a1, replicas: [a2, b1, b2], promote: {policy: manual}}}
workload: [{name: users, target: db, clients: {a: 2, b: 2}, rate: 20/s, keys: {count: 100000}, mix: {write: 100%}}]
faults: [{id: promote, at: 5s, inject: promote, nodes: [b1]}]
expect: [{that: lost_writes == 0}]
