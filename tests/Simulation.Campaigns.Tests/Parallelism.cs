using Xunit.Sdk;
using Xunit.v3;

// These tests mostly wait: for processes, leases and databases. Each has folders and ports of its own.
[assembly: Parallelization(Mode = ParallelMode.All, MaxThreads = 4)]
