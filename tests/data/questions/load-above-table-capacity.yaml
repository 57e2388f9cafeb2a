# https://github.com/pynamodb/PynamoDB/issues/973
# Can a loader write 200 small items a second to a DynamoDB table with 25 write units? No. The table serves 25 a second
# and throttles the others at once. A loader below the capacity is never throttled, and one burst spends unused capacity.
# screen: at most 25/s per region
# screen: \(throttled\)
# screen: no burst capacity from before the run
# not: queue
scenario: v1
name: load-above-table-capacity
duration: 30s
params: {rate: 200/s, starts: 0s}
components: {db: {product: dynamodb-global-tables, capacity: 25/s}}
workload: [{name: loader, target: db, rate: "${rate}", starts: "${starts}", mix: {write: 100%}, keys: {count: 9999}}]
designs:
  above: {}
  below: {params: {rate: 24/s}}
  slightly-above: {params: {rate: 30/s}}
  burst: {params: {rate: 100/s, starts: 25s}}
expect:
  - {that: throughput > 24/s, during: 5s..30s, when: {design: above}}
  - {that: throughput < 26/s, during: 5s..30s, when: {design: above}}
  - {that: throughput < 26/s, during: 10s..30s, when: {design: slightly-above}}
  - {that: p99(latency) < 10ms, when: {design: burst}}
  - {that: availability == 100%, when: {design: below}}
  - {that: availability == 100%, when: {design: burst}}
