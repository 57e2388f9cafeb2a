# Uses each class of Manual.dll, which was compiled for net10.0 against 9cf8b0b0 from the sources in this folder.
extensions: [Manual.dll]
scenario: v1
name: library
duration: 10s
topology: {regions: {lab: {nodes: [a, b, c]}}}
components:
  echo: {kind: echo}
  copy: {kind: single-copy, runs-on: b}
  store: {kind: mirror}
  proxy: {kind: proxy, to: store}
  back: {kind: service, runs-on: [b], service-time: 1ms}
  front:
    kind: service
    runs-on: [c]
    workers: 50
    calls: [back]
    policy: {type: Manual.PatientCalls, assembly: Manual.dll}
  shop: {kind: cluster, deployments: {db: {replicas: 0}}}
  operator:
    kind: operator
    runs: shop.db
    reconciler: {type: Manual.IdleReconciler, assembly: Manual.dll}
    objects: [{name: orders}]
workload:
  - {name: echoed, target: echo, rate: 10/s}
  - {name: copied, target: copy, rate: 10/s, mix: {read: 100%}}
  - {name: mirrored, target: proxy, rate: 10/s}
  - {name: retried, target: front, rate: 20/s}
faults:
  - {id: lossy, at: 2s, for: 2s, inject: every-nth-lost, nth: 5}
  - {id: stall, at: 6s, for: 300ms, inject: pause, nodes: [b]}
expect:
  - that: history(copied) is never-decreasing
  - that: history(mirrored) is linearizable
  - that: front.attempts / front.calls > 1
