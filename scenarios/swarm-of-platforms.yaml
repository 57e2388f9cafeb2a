# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: swarm-of-platforms
title: "Kubernetes, GitOps and an operator under random faults: does the cluster converge to its desired state?"
description: >
  Each seed selects the fault types, their timing and their severity. Meanwhile, GitOps controllers roll out a good
  and a bad version and prune a deployment, and an operator scales, upgrades and deletes databases. All faults heal
  at 3 minutes. No cluster invariant may be violated, the bad version must be rolled back, and the databases must
  end in the same state as in a fault-free run.
tags: [swarm, cluster, gitops, operator, monitoring, safety, kubernetes, argo-cd]

seed: 1
duration: 10m

params: {servers: 3}

topology:
  regions:
    eu: {zones: [a, b], nodes: [n1, n2, n3]}
    us: {nodes: [n4, n5]}
  links:
    - between: [eu, us]
      latency: {p50: 5ms, p99: 10ms}

components:
  shop:
    kind: cluster
    control-plane: ${servers}
    api: {compaction: 20s}
    nodes: {cpu: 2, grace: 25s}
    eviction: {after: 10s}
    node-autoscaler: {max: 6, provision: 15s, unneeded-for: 30s, after-add: 30s}
    deployments:
      web: {replicas: 3, budget: {min-available: 2}}
      api: {replicas: 2}
      search: {replicas: 2, hpa: {max: 4, down: {window: 60s}}}
      mail: {replicas: 2, vpa: {mode: initial, every: 20s}}
      legacy: {replicas: 2}
      db: {replicas: 0}
  watch:
    kind: monitoring
    targets: [shop.web]
    scrape: 10s
    evaluate: 30s
    alerts: [{name: silent, expr: "up == 0"}]
  delivery:
    kind: gitops
    cluster: shop
    poll: 15s
    jitter: 5s
    prune: true
    self-heal: true
    waves: {mail: 1}
    retry: {max: 20, max-backoff: 20s}
    commits:
      - {at: 40s, set: {api.version: v2, mail.version: v2}, remove: [legacy]}
      - {at: 90s, set: {api.replicas: 3}}
    canary:
      api: {steps: [{weight: 50%}, {pause: 5s}]}
  release:
    kind: gitops
    cluster: shop
    poll: 15s
    jitter: 5s
    retry: {max: 20, max-backoff: 20s}
    commits:
      - {at: 60s, set: {web.version: bad}}
    versions:
      bad: {errors: 100%}
    analyses:
      answers: {monitoring: watch, query: "sum(requests{version=bad,code=2xx})", success: "> 0", every: 20s}
    blue-green:
      web: {analysis: answers, keep-old: 5s}
  databases:
    kind: operator
    runs: shop.db
    replicas: 2
    reads: server
    fencing: true
    backup: 5s
    objects:
      - {name: orders, members: 1}
      - {name: orders, members: 2, version: v2, from: 50s}
      - {name: carts, members: 1, until: 70s}
      - {name: carts, members: 1, from: 110s}

workload:
  - {name: buyers, target: shop.web, clients: {eu: 2}, rate: 1/s, timeout: 1s, mix: {read: 100%}}

swarm: {at: 30s}

liveness: {heal-at: 3m, must-progress-within: 4m}

reached: [synced, pruned, rollout-promoted, rollout-aborted]

expect:
  - that: shop.violations == 0
  - that: delivery.violations == 0
  - that: release.violations == 0
  - that: delivery.promotions == 1
  - that: databases.volumes-lost == 0
  - that: max(databases.differences) == 0
  - that: converged within 390s
    during: 180s..600s
  - that: max(delivery.drift) == 0
    during: 570s..600s
  - that: availability == 100%
    during: 570s..600s
  - that: watch.samples > 0
    during: 570s..600s

report:
  store: lean
