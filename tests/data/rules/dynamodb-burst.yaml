# DynamoDB keeps up to 300 s of unused capacity: 6,000 writes, of which the burst needs 400.
scenario: v1
name: dynamodb-burst
duration: 320s
components: {db: {product: dynamodb-global-tables, capacity: 20/s}}
workload: [{name: burst, target: db, clients: 1, rate: 40/s, starts: 300s, mix: {write: 100%}, keys: {count: 100000}}]
expect: [{that: availability > 99%}]
