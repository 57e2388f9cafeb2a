# Npgsql #5191: a cancellation is ignored while the reply to BEGIN is due. See results/validation/published-bugs.md.
scenario: v1
name: npgsql-5191
title: "Does Npgsql cancel a slow query when its token is cancelled?"
duration: 40s
warmup: 1s

params:
  version: 8.0.3
matrix:
  version: [8.0.3, 8.0.4]

components:
  db: {kind: postgres}
  client:
    kind: dotnet
    app: bin/npgsql-${version}/Reports.dll
    env: {Database: "{db}", Query: select pg_sleep(15), Timeout: "00:00:00.200"}
    write: {post: /reports}
    invariants:
      a cancelled query ends: {never-logs: ignored its cancellation}

workload:
  - {name: visitors, target: client, rate: 1/s, mix: {write: 100%}, timeout: 5s}

swarm: {faults: [latency, packet-loss]}
liveness: {heal-at: 20s, must-progress-within: 19s}
