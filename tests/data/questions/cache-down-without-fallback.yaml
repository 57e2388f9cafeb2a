# https://github.com/colinmollenhour/Cm_Cache_Backend_Redis/issues/6
# Does a site stay up while its only Redis is down? Only if its code falls back to the database. A plain call to a
# cache always does, so the screen must say that it assumed so.
# screen: assumed: calls go to db if redis does not answer
# not: had a replica down|cache-relay
scenario: v1
name: cache-down-without-fallback
duration: 12s
components:
  site: {kind: service, endpoints: {page: {steps: [{call: redis}]}}}
  redis: {kind: cache, of: db, nodes: 1, warm: true}
  db: {kind: database}
workload: [{name: users, target: site, rate: 50/s, mix: {read: 100%}, keys: {count: 50, preload: true}}]
faults: [{id: down, at: 4s, for: 4s, inject: crash, service: redis}]
expect: [{that: availability == 100%}]
