# Build the application with 'dotnet build', then:
#   simlab sweep stale-cache.yaml --seeds 1..10                        finds an old price that stays in the cache
#   simlab sweep stale-cache.yaml --seeds 1..10 --set versioned=true   passes with the fix
scenario: v1
name: stale-cache
title: "Can a slow reader put an old price back into the cache?"
duration: 15s
warmup: 1s

params:
  versioned: false

topology:
  regions: {lab: {nodes: [web-1, web-2, data]}}

components:
  db: {kind: postgres, runs-on: [data]}
  cache: {kind: redis, runs-on: [data]}
  shop:
    kind: dotnet
    app: bin/Debug/net11.0/Tickets.dll
    runs-on: [web-1, web-2]
    env:
      ConnectionStrings__Prices: "{db}"
      Redis: "{cache}"
      Versioned: ${versioned}
    read: {get: "/prices/{key}", value: price}
    write: {put: "/prices/{key}/{value}"}

workload:
  - {name: visitors, target: shop, rate: 30/s, keys: {count: 1}, mix: {read: 70%, write: 30%}}

swarm: {at: 2s, faults: [latency]}
liveness: {heal-at: 10s, must-progress-within: 4s}
expect:
  - that: history(visitors) is linearizable
