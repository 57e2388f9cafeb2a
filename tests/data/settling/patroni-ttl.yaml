# The leader key lives for 1,200 s, written as a number.
scenario: v1
name: patroni-ttl
duration: 20s
topology: {regions: {eu: {nodes: [p1, p2, p3]}}}
components: {db: {product: patroni, ttl: 1200, runs-on: [p1, p2, p3]}}
workload: [{name: users, target: db, clients: {eu: 2}, rate: 4/s, mix: {write: 100%}}]
