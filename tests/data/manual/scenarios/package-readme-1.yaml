extensions: [../library/Manual.dll]
scenario: v1
name: echo
duration: 10s
components: {server: {kind: echo}}
workload: [{name: callers, target: server, rate: 10/s}]
expect: [{that: availability == 100%}]
