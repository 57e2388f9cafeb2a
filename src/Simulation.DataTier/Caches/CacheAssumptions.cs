using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.DataTier.Caches;

/// <summary>
/// Reports where it matters that a cache's client code is built in and runs on its nodes. No process reads it.
/// </summary>
/// <param name="layout">The cache's processes.</param>
/// <param name="application">The process that runs the client code.</param>
internal sealed class CacheAssumptions(CacheLayout layout, ProcessRef application)
{
    private static readonly GapCondition RelayGap = GapCondition.Reported(
        "A caller that was cut off from a node of the cache reached it through another. A real client would "
            + "miss, lose its deletes or remap the keys.",
        "Call the cache from a script",
        GapClaims.UpperBounds
    ) with
    {
        Names = ["stale_reads", "staleness"],
    };

    private bool _hasWarnedOfLevel;

    private ModelAssumption Fallback =>
        field ??= RunNotes
            .Of(application.World)
            .State(
                "cache-fallback",
                $"calls go to {layout.Options.Of} if {layout.Name} does not answer",
                $"A call to '{layout.Name}' went to '{layout.Options.Of}' when the cache did not answer, even "
                    + "without 'on-miss'. For code that fails instead, use a script."
            );

    /// <summary>Counts a service's call that goes to the store without its cache node and without 'on-miss'.</summary>
    public void OnBypass(PendingCacheRequest pending)
    {
        if (pending.Request.CacheAccess == CacheAccess.None && !pending.Client.Node.IsClient)
        {
            Fallback.Count++;
        }
    }

    /// <summary>Counts a lookup that timed out. A wait for another reader's lease is an ordinary miss.</summary>
    public void OnWaitEnded(PendingCacheRequest pending)
    {
        if (pending.CallId != 0)
        {
            OnBypass(pending);
        }
    }

    /// <summary>Counts a request that gets to its key's node although its caller is cut off from that node.</summary>
    public void OnMessage(ProcessRef caller, object message)
    {
        if (message is not KvRequest request)
        {
            return;
        }

        if (
            request is
            {
                Function: KvFunction.Read,
                CacheAccess: not (CacheAccess.Direct or CacheAccess.Fill or CacheAccess.Invalidate)
            }
        )
        {
            OnRead(request.Consistency);
        }

        if (application.World.Network.HasRules)
        {
            CheckRelay(caller, layout.ReplicasOf(request.Key));
        }
    }

    private void CheckRelay(ProcessRef caller, IReadOnlyList<ProcessRef> holders)
    {
        Network network = application.World.Network;
        if (
            !holders.Any(holder => network.Connects(caller, holder))
            && holders.Any(holder => network.Connects(application, holder))
        )
        {
            RunNotes.Of(application.World).Meet(layout.Name, RelayGap, application.World.Loop.Now);
        }
    }

    /// <summary>Warns about a read that demands fresh data, unless the store revalidates every hit.</summary>
    private void OnRead(RequestConsistency? requested)
    {
        if (_hasWarnedOfLevel || requested is null || layout.Options.NeedsRevalidation(SimDuration.Zero))
        {
            return;
        }

        string? setting =
            requested.ReadLevel is { Kind: not (LevelKind.LocalOne or LevelKind.ConsistentPrefix) } level
            && level != OperationLevel.One
                ? "read level"
            : requested.MaxStaleness is not null ? "'max-staleness'"
            : null;
        if (setting is not null)
        {
            _hasWarnedOfLevel = true;
            RunNotes
                .Of(application.World)
                .Add(
                    "cached-read-level",
                    $"The {setting} applies only to the misses of '{layout.Name}', because a hit returns the "
                        + "cached value.",
                    "Send reads that must be fresh to the store."
                );
        }
    }
}
