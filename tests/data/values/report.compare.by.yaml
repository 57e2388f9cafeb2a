# A stored run has no parameters, so only a scenario with parameters checks the key.
scenario: v1
name: values
duration: 4s
components:
  db: {kind: service}
workload: [{name: users, target: db, rate: "${rate}"}]
params: {rate: 5/s}
report: {compare: {by: VALUE}}
