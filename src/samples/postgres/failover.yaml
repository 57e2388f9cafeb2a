# Build the application with 'dotnet build', then:
#   simlab sweep failover.yaml --seeds 1..10                          finds confirmed orders that are gone
#   simlab sweep failover.yaml --seeds 1..10 --set synchronous=true   passes with the fix
scenario: v1
name: failover
title: "Does a confirmed order survive a PostgreSQL failover?"
duration: 50s
warmup: 1s

params:
  synchronous: false

components:
  db:
    kind: postgres
    replicas: 2
    synchronous_mode: ${synchronous}
    stored: {sql: select "Number" from "Orders"}
  shop:
    kind: dotnet
    app: bin/Debug/net11.0/Orders.dll
    env: {ConnectionStrings__Shop: "{db};Timeout=2;Command Timeout=5"}
    write: {post: "/orders/{value}"}

workload:
  - name: customers
    target: shop
    rate: 5/s
    keys: {count: 1} # each key counts its values separately, so one key gives unique order numbers
    mix: {write: 100%}

faults:
  - {id: lag, at: 7s, for: 5s, inject: partition, groups: [[db-1], [db-2]]}
  - {id: outage, at: 8s, for: 35s, inject: crash, nodes: [db-1]}

reached: [failover]
expect:
  - that: lost_writes == 0
  - that: duplicates == 0
  - that: rolled_back_writes == 0
