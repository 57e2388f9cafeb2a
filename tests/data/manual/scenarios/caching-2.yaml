scenario: v1
name: awaited-fill
duration: 20s
components:
  app:
    kind: service
    endpoints:
      item: {steps: [{call: cache, await-fill: "${awaits}", policy: {timeout: 500ms}, on-miss: [{call: db}]}]}
  cache: {kind: cache, of: db, nodes: 1, warm: true}
  db: {kind: database, service-time: 10ms}
params: {awaits: false}
matrix: {awaits: [false, true]}
workload: [{name: users, target: app, rate: 20/s, keys: {count: 100, preload: true}, mix: {read: 100%}}]
faults: [{id: hang, at: 5s, for: 10s, inject: pause, service: cache}]
expect:
  - {that: availability == 100%, during: 6s..14s, when: {awaits: false}}
  - {that: availability == 0%, during: 6s..14s, when: {awaits: true}}
