using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>
/// Loads keys from the store to fill a cache. With single-flight, concurrent requests for a key share one
/// load. A load without a waiter is a background refresh.
/// </summary>
internal sealed class StoreLoads(
    ComponentCaller caller,
    ProcessRef self,
    CacheMetrics metrics,
    CacheOptions options,
    NodeClock clock,
    CallIdAllocator numbers,
    Action<string> onStampede
)
{
    private const int StampedeThreshold = 10;

    private readonly Dictionary<string, List<Load>> _inFlightByKey = new(StringComparer.Ordinal);
    private long _lastSequence;
    private long _outdatedUpTo;

    private bool IsSingleFlight => options.Defence is CacheDefence.SingleFlight;

    /// <summary>Starts loading a key, or joins an in-flight load if single-flight is enabled.</summary>
    /// <param name="read">The client's request that causes the load.</param>
    /// <param name="waiter">The waiting request, or null for a refresh.</param>
    /// <param name="lease">The lease for filling the key, or 0.</param>
    public void Begin(KvRequest read, object? waiter, long lease)
    {
        string key = read.Key;
        RequestWaits waits = waiter is null ? default : read.Waits;
        if (!_inFlightByKey.TryGetValue(key, out List<Load>? running))
        {
            running = [];
            _inFlightByKey.Add(key, running);
        }

        if (IsSingleFlight && running.Count > 0)
        {
            running[0].AddWaiter(waiter);
            caller.RecordWait(waits, key);
            MechanismLog
                .Record(self, "single-flight", Symptoms.Difference)
                ?.Text = "a miss waited for a running load of its key instead of starting another";
            return;
        }

        var load = new Load(key, clock.Now, lease, ++_lastSequence) { SentAt = clock.Monotonic };
        load.AddWaiter(waiter);
        AddRunning(running, load);
        metrics.Loads.Add();
        if (waiter is null)
        {
            metrics.Refreshes.Add();
        }

        var request = new KvRequest(
            numbers.Next(),
            -1 - self.Index,
            load.Sequence,
            KvFunction.Read,
            key,
            Value.Nil,
            Value.Nil
        )
        {
            Waits = waits,
            CallerTimeout = waiter is null ? default : read.CallerTimeout,
            Consistency = read.Consistency,
        };
        caller.Begin(request, options.StoreTimeoutFor(request), load);
    }

    /// <summary>
    /// Marks the in-flight loads of a written key as stale, so that their results are not cached.
    /// </summary>
    public void MarkStale(string key)
    {
        foreach (Load load in _inFlightByKey.GetValueOrDefault(key) ?? [])
        {
            load.IsOutdated = true;
        }
    }

    /// <summary>Marks all in-flight loads as stale.</summary>
    public void MarkAllStale() => _outdatedUpTo = _lastSequence;

    /// <summary>Records the end of a load. The caller must reply to its waiters.</summary>
    public void End(Load load, bool isLoaded)
    {
        if (!isLoaded && load.Waiters.Count > 0)
        {
            MechanismLog
                .Record(self, "failed-load", Symptoms.FailuresBehind)
                ?.Text =
                    $"reads had to go to {options.Of}, because their entries were missing"
                    + (
                        options.Ttl is { } ttl && SimTime.Zero + ttl <= self.World.Loop.Now
                            ? $" or older than the TTL of {ttl}"
                            : ""
                    );
        }

        List<Load> running = _inFlightByKey[load.Key];
        running.Remove(load);
        load.IsOutdated |= load.Sequence <= _outdatedUpTo;
        if (running.Count == 0)
        {
            _inFlightByKey.Remove(load.Key);
        }

        metrics.LoadTime.Record(clock.Monotonic - load.SentAt);
    }

    /// <summary>Adds a load to those of its key, and records a stampede.</summary>
    private void AddRunning(List<Load> running, Load load)
    {
        bool isCounted = running is [.., { IsInStampede: true }];
        running.Add(load);
        load.IsInStampede = isCounted || running.Count >= StampedeThreshold;
        if (running.Count == StampedeThreshold)
        {
            onStampede(load.Key);
        }

        if (running.Count >= StampedeThreshold)
        {
            MechanismLog
                .In(self.World)
                ?.Add(
                    self.GroupName,
                    "stampede",
                    Symptoms.OverloadBehind | Symptoms.Metrics,
                    running.Count,
                    count: isCounted ? 0 : 1
                )
                ?.Text =
                    $"{running.Count} reads on {self.Node.Name} missed {load.Key} together, and each loaded it from "
                    + $"{options.Of} (a cache stampede)";
        }
    }

    /// <summary>An in-flight load.</summary>
    internal sealed class Load(string key, SimTime began, long lease, long sequence)
    {
        private readonly List<object> _waiters = [];

        public string Key => key;

        public SimTime StartedAt => began;

        /// <summary>The start on the monotonic clock, for durations.</summary>
        public SimTime SentAt { get; init; }

        public long Lease => lease;

        public long Sequence => sequence;

        /// <summary>Whether the key was written since the load began.</summary>
        public bool IsOutdated { get; set; }

        /// <summary>Whether it belongs to a stampede, which the report counts only once.</summary>
        public bool IsInStampede { get; set; }

        public IReadOnlyList<object> Waiters => _waiters;

        public void AddWaiter(object? waiter)
        {
            if (waiter is not null)
            {
                _waiters.Add(waiter);
            }
        }
    }
}
