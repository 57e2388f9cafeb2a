using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// The replicas that serve a component, as a linked list of versions. Each caller advances through the versions at
/// its own pace, and versions that no caller references are garbage collected.
/// </summary>
/// <param name="first">The initial endpoints.</param>
internal sealed class Endpoints(IReadOnlyList<ProcessRef> first)
{
    private readonly HashSet<ProcessRef> _watchers = [];

    /// <summary>The API servers that publish the endpoints. If there are none, partitions delay no change.</summary>
    public IReadOnlyList<ProcessRef> Publishers { get; init; } = [];

    /// <summary>The current endpoints.</summary>
    public EndpointList Latest { get; private set; } = new(1, SimTime.Zero, first);

    /// <summary>Publishes a new version if the endpoints or the traffic split have changed.</summary>
    /// <param name="serving">The ready endpoints, which may be none.</param>
    /// <param name="now">The simulation time.</param>
    /// <param name="split">The traffic split, or null for an even one.</param>
    public void Change(IReadOnlyList<ProcessRef> serving, SimTime now, EndpointSplit? split = null)
    {
        bool isEmpty = serving.Count == 0;
        if (
            isEmpty != Latest.IsEmpty
            || (!isEmpty && (!serving.SequenceEqual(Latest.Serving) || split != Latest.Split))
        )
        {
            foreach (
                ProcessRef added in serving.Except<ProcessRef>(
                    Latest.IsEmpty ? [] : Latest.Serving,
                    ReferenceEqualityComparer.Instance
                )
            )
            {
                added.ServesFrom = now;
            }

            var next = new EndpointList(Latest.Version + 1, now, isEmpty ? Latest.Serving : serving)
            {
                Split = split,
                IsEmpty = isEmpty,
                MissedBy = _watchers.Where(IsCutOff).ToHashSet(),
            };
            Latest.Next = next;
            Latest = next;
        }
    }

    /// <summary>Registers a caller for <see cref="EndpointList.MissedBy"/>, and returns the latest list.</summary>
    public EndpointList Watch(ProcessRef watcher)
    {
        _watchers.Add(watcher);
        return Latest;
    }

    /// <summary>Returns whether a partition separates a process from every publisher that reaches a majority.</summary>
    public bool IsCutOff(ProcessRef watcher)
    {
        Network network = watcher.World.Network;
        return Publishers.Count > 0
            && network.Rules.Count > 0
            && Publishers.All(server =>
                !network.Connects(watcher, server)
                || 2 * Publishers.Count(other => network.Connects(server, other)) <= Publishers.Count
            );
    }
}

/// <summary>One version of a component's endpoints.</summary>
/// <param name="version">The version number, starting at 1.</param>
/// <param name="since">The simulation time at which this version was published.</param>
/// <param name="serving">The ready endpoints, or the last ones if <see cref="IsEmpty"/>; at least one.</param>
internal sealed class EndpointList(int version, SimTime since, IReadOnlyList<ProcessRef> serving)
{
    public int Version => version;

    public SimTime Since => since;

    public IReadOnlyList<ProcessRef> Serving => serving;

    /// <summary>Whether no endpoint is ready, so that calls are refused.</summary>
    public bool IsEmpty { get; init; }

    /// <summary>The traffic split, or null for an even one.</summary>
    public EndpointSplit? Split { get; init; }

    /// <summary>The callers that a partition had cut off when this version was published, or null.</summary>
    public IReadOnlySet<ProcessRef>? MissedBy { get; init; }

    /// <summary>The next version, or null if this is the latest.</summary>
    public EndpointList? Next { get; set; }

    public override string ToString() => $"version {version} with {(IsEmpty ? 0 : serving.Count)} ready";
}

/// <summary>Two non-empty groups of endpoints, and the fraction of calls that goes to the first.</summary>
internal sealed record EndpointSplit(
    Ratio Weight,
    IReadOnlyList<ProcessRef> Weighted,
    IReadOnlyList<ProcessRef> Others
);
