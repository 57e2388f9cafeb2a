# Without a third region, the outage hits 2 of the 3 voters.
scenario: v1
name: added-voter
duration: 60s
topology: {regions: {east: {nodes: 1}, west: {nodes: 1}}}
components: {db: {product: patroni, primary: east, replicas: [west]}}
workload: [{name: users, target: db, clients: {west: 2}, rate: 10/s}]
faults: [{id: lost, at: 10s, inject: region-outage, region: east}]
expect: [{that: rto < 45s}]
