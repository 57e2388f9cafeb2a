# The same at 10 pages a second, which is beyond the horizon.
scenario: v1
name: colder-pool
duration: 20s
topology: {regions: {eu: {nodes: [p1, p2, p3]}}}
components: {db: {product: patroni, runs-on: [p1, p2, p3], storage: {data: 100GB, memory: 16GiB}, disk: {iops: 10}}}
workload: [{name: users, target: db, rate: 20/s, mix: {read: 100%}, keys: {count: 1000000, pick: "hot(1000, 98%)", preload: true}}]
