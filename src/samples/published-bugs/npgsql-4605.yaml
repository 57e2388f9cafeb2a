# Npgsql #4605: a promoted standby is still taken for a standby. See results/validation/published-bugs.md.
scenario: v1
name: npgsql-4605
title: "Does Npgsql find the new primary after a failover?"
duration: 70s
warmup: 1s

params:
  version: 6.0.4
matrix:
  version: [6.0.4, 6.0.7]

components:
  db: {kind: postgres, replicas: 2}
  client:
    kind: dotnet
    app: bin/npgsql-${version}/Reports.dll
    env:
      Database: "Host={db.hosts};Database=app;Username=app;Target Session Attributes=primary;Timeout=2"
      Query: select txid_current()
    write: {post: /reports}

workload:
  - {name: visitors, target: client, rate: 1/s, mix: {write: 100%}, timeout: 5s}

faults:
  - {id: outage, at: 5s, for: 39s, inject: crash, roles: [primary]}
liveness: {heal-at: 45s, must-progress-within: 24s}
