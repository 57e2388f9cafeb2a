# Copy this folder out of the repository, and run 'dotnet build' first.
scenario: v1
name: flash-sale-real
include: [common.yaml]
params: {sold: count(latency)}
components:
  shop:
    kind: dotnet
    app: bin/Debug/net11.0/Sale.dll
    runs-on: [w1, w2]
    env: {Stock: "${stock}", Logging__LogLevel__Default: Warning}
    endpoints: {buy: {post: "/buy/${buy}", refused: [409]}}
designs:
  postgres:
    components:
      db: {kind: postgres, runs-on: [d1], invariants: {sold out: {sql: select count(*) from stock where items <= 0, equals: 1}}}
      shop: {env: {Postgres: "{db}"}}
  redis:
    components:
      db:
        kind: redis
        runs-on: [d1]
        invariants:
          sold out:
            command: EVAL "return tonumber(redis.call('get', 'stock')) <= 0" 0
            equals: 1
      shop: {env: {Redis: "{db}"}}
workload: [{name: buyers, target: shop, endpoint: buy, clients: {lab: 10}, rate: "${rate}", starts: 2s, lasts: 5s}]
