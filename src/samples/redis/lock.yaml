# Build the application with 'dotnet build', then:
#   simlab sweep lock.yaml --seeds 1..10                     finds a seat that two holders of the lock have sold
#   simlab sweep lock.yaml --seeds 1..10 --set fenced=true   passes with the fix
scenario: v1
name: lock
title: "Does a Redis lock with a timeout keep two sellers apart?"
duration: 30s
warmup: 1s

params:
  fenced: false

topology:
  regions: {lab: {nodes: [web-1, web-2, cache]}}

components:
  locks:
    kind: redis
    runs-on: [cache]
    invariants:
      no seat is sold twice:
        command: >-
          EVAL "for place, seat in ipairs(redis.call('lrange', 'sold', 0, -1)) do
          if tonumber(seat) ~= place then return seat end end" 0
        every: 1s
  shop:
    kind: dotnet
    app: bin/Debug/net11.0/Tickets.dll
    runs-on: [web-1, web-2]
    env:
      Redis: "{locks}"
      Fenced: ${fenced}
    write: {post: /seats, refused: [409]}

workload:
  - {name: buyers, target: shop, rate: 5/s, mix: {write: 100%}}

swarm: {at: 2s, faults: [pause, latency]}
liveness: {heal-at: 22s, must-progress-within: 7s}
