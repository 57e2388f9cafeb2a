# Range reads conflict with inserts.
scenario: v1
name: values
duration: 4s
components:
  db: {kind: database, isolation: VALUE, index: {kind: global, update: transactional}}
workload: [{name: users, target: db, kind: records, rate: 300/s, keys: {count: 10}}]
