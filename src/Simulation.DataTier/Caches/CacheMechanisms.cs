using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>Records for the report why a cache served old values. No process reads it.</summary>
internal sealed class CacheMechanisms(CacheOptions options)
{
    /// <summary>The number of keys whose last write is remembered. All are forgotten when it is reached.</summary>
    private const int KeysMax = 1 << 16;

    private readonly Dictionary<string, LastWrite> _lastWrites = new(StringComparer.Ordinal);

    /// <summary>Records an acknowledged write. Any other may never take effect.</summary>
    /// <param name="write">The request of the write, or null if it is unknown.</param>
    public void RecordWrite(World world, string key, KvRequest? write)
    {
        if (MechanismLog.In(world) is null)
        {
            return;
        }

        if (_lastWrites.Count == KeysMax)
        {
            _lastWrites.Clear();
        }

        Value? value = write is { Function: KvFunction.Write or KvFunction.Cas }
            ? write.Argument
            : (Value?)null;
        _lastWrites[key] = new LastWrite(world.Loop.Now, write?.Operation, value);
    }

    /// <summary>Records a hit on a cache node that applications fill.</summary>
    public void RecordHit(ProcessRef node, CacheEntry entry)
    {
        if (options.CacheAccessesStore || FindLaterWrite(node, entry) is not (var since, var afterLoad))
        {
            return;
        }

        bool isStaleSet = afterLoad.Nanoseconds <= entry.LoadNanoseconds;
        string name = isStaleSet ? "stale-set" : "missed-invalidation";

        MechanismLog
            .Record(node, name, Explained.StaleCopies, since.Nanoseconds)
            ?.Text =
                isStaleSet
                    ? $"a read got a value of {entry.Key} that a slow reader had loaded before a write ended, and "
                        + "cached after its invalidation (a stale set)"
                : options.Pattern == CachePattern.WriteAround
                    ? $"write-around invalidates nothing, so {entry.Key} stayed cached after a write"
                : $"the invalidation of {entry.Key} had not reached {node.Node.Name} {Phrases.Format(since)} "
                    + "after a write";
    }

    /// <summary>Records a hit on an application's near cache.</summary>
    public void RecordNearHit(ProcessRef application, CacheEntry entry)
    {
        if (FindLaterWrite(application, entry) is not (var since, _))
        {
            return;
        }

        MechanismLog
            .Record(application, "stale-near-cache", Explained.StaleCopies, since.Nanoseconds)
            ?.Text =
                $"the near cache on {application.Node.Name} served {entry.Key} "
                + $"{Phrases.Format(since)} after a write; "
                + options.Invalidate.By switch
                {
                    InvalidationRule.None when since > options.Near?.Ttl =>
                        "it was filled from a stale shared entry, and nothing invalidates near caches",
                    InvalidationRule.None =>
                        "nothing invalidates near caches, so an entry stays until it expires",
                    InvalidationRule.Lossy => "an invalidation is sent once, and had not arrived",
                    InvalidationRule.Reliable =>
                        "the invalidation is resent until acknowledged, and had not arrived yet",
                    _ => $"an entry is revalidated only after {options.Invalidate.ValidFor}",
                };
    }

    /// <summary>Returns the times since a write that an entry may lack, and from its load to that write.</summary>
    private (SimDuration Since, SimDuration AfterLoad)? FindLaterWrite(ProcessRef holder, CacheEntry entry)
    {
        // A load that overlaps a write can return its value.
        if (!_lastWrites.TryGetValue(entry.Key, out LastWrite written) || written.IsIn(entry))
        {
            return null;
        }

        SimDuration since = holder.World.Loop.Now - written.Time;
        SimDuration age = holder.Node.Clock.Now - entry.ValidFrom;
        return age > since ? (since, age - since) : null;
    }

    /// <summary>The last write of a key, with its operation and its value if they are known.</summary>
    private readonly record struct LastWrite(SimTime Time, int? Operation, Value? Value)
    {
        /// <summary>Returns whether an entry has this write. The entries of near caches have no operation.</summary>
        public bool IsIn(CacheEntry entry) =>
            (Operation is not null && Operation == entry.Write) || Value == entry.Value;
    }
}
