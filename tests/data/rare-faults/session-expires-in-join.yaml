# A session expires while the member waits to join.
- {id: swarm-packet-loss, at: 16837ms, for: 5409ms, inject: packet-loss, loss: 22%, mode: one}
- {id: swarm-flap, at: 6963ms, for: 5864ms, every: 10345ms, inject: flap, period: 1117ms, duty: 55%, mode: one}
- {id: swarm-crash, at: 8151ms, for: 6067ms, every: 9399ms, inject: crash, restart-after: 725ms, mode: one}
- {id: swarm-out-of-memory, at: 20103ms, for: 5017ms, inject: out-of-memory, restart-after: 2829ms, mode: one}
- {id: swarm-disk-latency, at: 21799ms, for: 6207ms, inject: disk-latency, add: 89ms, mode: one}
