# Npgsql #4654: cancelling a query deadlocks with a broken connection. See results/validation/published-bugs.md.
scenario: v1
name: npgsql-4654
title: "Can a cancellation deadlock with a connection that breaks?"
duration: 30s
warmup: 1s

params:
  version: 6.0.4
matrix:
  version: [6.0.4, 6.0.7]

components:
  db: {kind: postgres}
  client:
    kind: dotnet
    app: bin/npgsql-${version}/Reports.dll
    env: {Database: "{db}", Query: select pg_sleep(15), Timeout: "00:00:00.200"}
    thread-switches: [packages]
    write: {post: /reports}

workload:
  - {name: visitors, target: client, rate: 3/s, mix: {write: 100%}, timeout: 5s}

swarm: {faults: [crash, pause, partition, latency]}
liveness: {heal-at: 15s, must-progress-within: 14s}
