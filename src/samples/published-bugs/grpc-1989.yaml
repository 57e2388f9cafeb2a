# grpc-dotnet #1989: a channel is unusable after a connect timeout. See results/validation/published-bugs.md.
scenario: v1
name: grpc-1989
title: "Does a gRPC channel recover after random faults?"
duration: 150s
warmup: 1s

params:
  version: 2.50.0
matrix:
  version: [2.50.0, 2.53.0]

components:
  server:
    kind: dotnet
    app: bin/grpc-${version}/Greeter.dll
    port: 8080
  client:
    kind: dotnet
    app: bin/grpc-${version}/Greeter.dll
    env: {Backend: "{server}"}
    write: {post: "/greetings/{key}"}

workload:
  - {name: visitors, target: client, rate: 1/s, mix: {write: 100%}, timeout: 3s}

swarm: {}
liveness: {heal-at: 90s, must-progress-within: 59s}
