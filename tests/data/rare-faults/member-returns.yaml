# A member returns after its session expired.
- {id: swarm-crash, at: 15391ms, for: 3046ms, inject: crash, restart-after: 2110ms, mode: one}
- {id: swarm-leader-kill, at: 11813ms, for: 8413ms, inject: leader-kill}
- {id: swarm-limping-disk, at: 10440ms, for: 7315ms, inject: limping-disk, factor: 33, mode: one}
- {id: swarm-disk-error, at: 21648ms, for: 6356ms, inject: disk-error, share: 18%, mode: one}
- {id: swarm-disk-full, at: 4620ms, for: 6018ms, inject: disk-full, mode: one}
- {id: swarm-clock-drift, at: 11063ms, for: 7348ms, inject: clock-drift, ppm: "-19055", mode: all}
- {id: swarm-clock-strobe, at: 6086ms, for: 2998ms, every: 5451ms, inject: clock-strobe, delta: 123ms, period: 334ms, mode: one}
- {id: swarm-forced-split-brain, at: 9012ms, for: 5655ms, every: 13439ms, inject: forced-split-brain}
- {id: swarm-duplicate-request, at: 9262ms, for: 4540ms, every: 9447ms, inject: duplicate-request, workload: shop, share: 23%, after: 46ms}
