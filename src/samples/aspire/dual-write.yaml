# Build the applications with 'dotnet build', then:
#   simlab run dual-write.yaml                     finds orders that are never shipped
#   simlab run dual-write.yaml --set outbox=true   passes with the fix
scenario: v1
name: dual-write
title: "Is every order shipped if the broker restarts and the API crashes?"
duration: 40s
warmup: 2s

params:
  outbox: false

components:
  db:
    kind: postgres
    invariants:
      every order is shipped:
        sql: select count(*) from orders where id not in (select id from shipments)
        equals: 0
    stored: {sql: select id from shipments}
  cache: {kind: redis}
  bus: {kind: rabbitmq}
  api:
    kind: dotnet
    app: Api/bin/Debug/net11.0/Api.dll
    env:
      ConnectionStrings__orders: "{db}"
      ConnectionStrings__cache: "{cache}"
      ConnectionStrings__bus: "{bus}"
      Outbox: ${outbox}
    write: {post: "/orders/{value}"}
  worker:
    kind: dotnet
    app: Worker/bin/Debug/net11.0/Worker.dll
    env: {ConnectionStrings__orders: "{db}", ConnectionStrings__bus: "{bus}"}

workload:
  - {name: buyers, target: api, rate: 5/s, starts: 2s, lasts: 25s, keys: {count: 1}, mix: {write: 100%}}

faults:
  - {id: broker-restart, at: 5s, for: 3s, inject: crash, service: bus, lose-unsynced: false}
  - {id: api-crash, at: 9s, for: 1s, inject: crash, service: api}

expect:
  - that: lost_writes == 0
  - that: availability >= 50%
