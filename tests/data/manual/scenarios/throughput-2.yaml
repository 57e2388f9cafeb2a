scenario: v1
name: queries
duration: 20s
components: {db: {kind: database, shards: 4, capacity: 100/s}}
designs:
  local: {components: {db: {index: {kind: local}}}}
  global: {components: {db: {index: {kind: global}}}}
workload: [{name: users, kind: records, target: db, rate: 160/s, attributes: 100, mix: {query: 100%}}]
expect:
  - {that: availability < 70%, when: {design: local}}
  - {that: availability > 99%, when: {design: global}}
