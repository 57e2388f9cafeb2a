scenario: v1
name: cart
duration: 60s
warmup: 10s
topology:
  regions: {us: {cloud: aws, zones: [a, b, c]}, eu: {cloud: azure, zones: [a, b, c]}, asia: {cloud: gcp, zones: [a, b, c]}}
  links: [{between: [us, eu], latency: 35ms}, {between: [us, asia], latency: 75ms}, {between: [eu, asia], latency: 105ms}]
designs:
  cassandra: {components: {cart: {product: cassandra, consistency_level: LOCAL_QUORUM}}}
  cockroach: {components: {cart: {product: cockroachdb, primary_region: us, survive: region}}}
workload: [{name: shoppers, target: cart, rate: 60/s, keys: {count: 100000}, timeout: 2s}]
faults: [{id: lost, at: 30s, inject: cloud-outage, cloud: aws, clients: spared}]    # without 'for', it never returns
expect: [{that: lost_writes == 0, when: {design: cockroach}}]
report:
  table:
    write in Asia: p50(latency, op=write, region=asia) during steady
    RTO: rto
    RPO: rpo
