using Xunit.Sdk;
using Xunit.v3;

// The nodes of a sweep give up on each other after a few seconds without a heartbeat.
[assembly: RealTime]

// These tests wait for processes, leases and databases about half of the time. Each uses its own folders and ports.
[assembly: Parallelization(Mode = ParallelMode.All, MaxThreads = 2)]
