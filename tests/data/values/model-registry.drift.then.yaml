# The inputs drift, and an earlier version exists.
scenario: v1
name: values
duration: 20s
components:
  web: {kind: service, replicas: 2, batch: {max: 8}}
  meta: {kind: kv-store, protocol: raft}
  ranker:
    kind: model-registry
    store: meta
    serve: web
    versions: {v1: {load: 1s}, v2: {load: 1s}}
    aliases: {champion: v2}
    drift: {after: "normal(2, 1)", from: 4s, window: 100, then: VALUE}
workload: [{name: users, target: web, rate: 50/s, mix: {read: 100%}}]
