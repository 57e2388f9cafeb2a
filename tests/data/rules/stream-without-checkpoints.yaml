# Flink does not restart a job that has no checkpoints.
scenario: v1
name: stream-without-checkpoints
duration: 90s
topology: {regions: {dc: {nodes: [n1, n2, n3]}}}
components: {job: {kind: pipeline, window: off}}
workload: []
faults: [{id: crash, at: 5s, for: 1s, inject: crash, nodes: [n2]}]
expect:
  - {that: job.results > 0, during: 0s..5s}
  - {that: job.results == 0, during: 20s..90s}
  - {that: job.restarts == 0}
