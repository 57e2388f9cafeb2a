extensions: [bin/Release/net11.0/Notes.dll]
scenario: v1
name: notes
title: Does a component from an assembly of its own keep its notes?
duration: 10s
components:
  notes: {kind: note-book}
workload:
  - {name: people, target: notes, rate: 20/s, keys: {count: 5}}
reached: [page-turned]
expect:
  - that: notes.notes > 50
  - that: history(people) is never-empty-again
  - that: history(people) is linearizable
