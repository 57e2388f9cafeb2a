# A replica and the joining node die at 40 s, 5 s into the stream. Three quarters of the keys have the joining node as a pending replica, so
# their QUORUM writes need 3 of 4 nodes. Gossip removes the joining node after 30 s of silence.
scenario: v1
name: cassandra-failed-join
duration: 80s
topology: {regions: {dc: {nodes: [a, b, c]}}}
components: {db: {product: cassandra, consistency_level: QUORUM}}
workload: [{name: users, target: db, rate: 50/s, keys: {count: 10000, preload: true}, value: 10KB, timeout: 3s}]
faults:
  - {id: join, at: 5s, inject: add-shard, component: db, move: {rate: 1MB/s}, optional: true}
  - {id: replica, at: 40s, inject: crash, nodes: [b]}
  - {id: joiner, upon: resharding-begun, delay: 35100ms, inject: crash, roles: [trigger]}
expect:
  - {that: availability(op=write) < 60%, during: 41s..45s}
  - {that: availability(op=write) < 60%, during: 60s..66s}
  - {that: availability(op=write) == 100%, during: 72s..79s}
  - {that: availability(op=read) > 99%, during: 45s..79s}    # the driver still tries the silent node at times
  - {that: destroyed_writes == 0}
