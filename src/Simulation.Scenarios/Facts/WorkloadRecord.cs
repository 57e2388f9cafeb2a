using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Facts;

/// <summary>What a finished run left behind of one workload.</summary>
public sealed class WorkloadRecord
{
    private readonly int[] _regionIndexOfProcess;
    private readonly bool[] _isOwn;

    /// <summary>Takes over what was recorded.</summary>
    /// <param name="history">What clients saw.</param>
    /// <param name="regionOfProcess">The region of each process, by its number.</param>
    /// <param name="processes">
    /// The numbers of the workload's own processes, where others come to the same data; null for all.
    /// </param>
    public WorkloadRecord(
        History history,
        IReadOnlyList<string> regionOfProcess,
        IReadOnlyList<int>? processes = null
    )
    {
        History = history;
        Whole = history;
        Told = history;
        RegionOfProcess = regionOfProcess;
        _isOwn = new bool[regionOfProcess.Count];
        foreach (int process in processes ?? [.. Enumerable.Range(0, regionOfProcess.Count)])
        {
            _isOwn[process] = true;
        }

        List<string> regions = [.. regionOfProcess.Where((_, process) => _isOwn[process]).Distinct()];
        Regions = regions;
        _regionIndexOfProcess = [.. regionOfProcess.Select(region => regions.IndexOf(region))];
    }

    /// <summary>
    /// What its clients saw. Each operation keeps its place in <see cref="Whole"/>, which is its index.
    /// </summary>
    public History History { get; }

    /// <summary>
    /// All that was asked of the data, by other workloads, too: an answer can only be judged by all that was written.
    /// </summary>
    public History Whole { get; init; }

    /// <summary>The component whose data it is; empty where that does not matter.</summary>
    public string Data { get; init; } = "";

    /// <summary>The history as judges are to read it: with what its keys held from the start.</summary>
    public History Told { get; init; }

    /// <summary>What the scenario calls its operations; empty for what they are.</summary>
    public string OperationName { get; init; } = "";

    /// <summary>How large what it writes is; null for numbers and nothing else.</summary>
    public ByteSize? ValueSize { get; init; }

    /// <summary>The region of each process, by its number.</summary>
    public IReadOnlyList<string> RegionOfProcess { get; }

    /// <summary>The regions that ask, in the order of their first clients.</summary>
    public IReadOnlyList<string> Regions { get; }

    /// <summary>Whether anything behind its target keeps what is written, so that it can be lost or stale.</summary>
    public bool IsKept { get; init; } = true;

    /// <summary>What the replicas of its target really held; null where nobody knows.</summary>
    public GroundTruth? Truth { get; init; }

    /// <summary>
    /// What a look at the data has shown to be lost, where nobody knows what replicas held; null where nobody looked.
    /// </summary>
    public FoundLosses? Losses { get; init; }

    /// <summary>What the replicas really held of what the target's data is derived from; null where it is
    /// not.</summary>
    public GroundTruth? Origin { get; init; }

    /// <summary>The replicas that were up when the run ended, by node number.</summary>
    public IReadOnlyList<int> LiveReplicas { get; init; } = [];

    /// <summary>All replicas that hold the data, live or not, by node number.</summary>
    public IReadOnlyList<int> Replicas { get; init; } = [];

    /// <summary>For each client, when its own node was down or stood still, so that it could not
    /// ask.</summary>
    public IReadOnlyList<IReadOnlyList<(SimTime Start, SimTime? End)>> ClientOutages { get; init; } = [];

    /// <summary>The end of the warm-up.</summary>
    public required SimTime Start { get; init; }

    /// <summary>The end of the load.</summary>
    public required SimTime End { get; init; }

    /// <summary>What became of its writes, as far as known before any aftermath; null where nobody has asked.</summary>
    internal LostWritesResult? Fates { get; set; }

    /// <summary>Every period in which a node was down or paused during the run.</summary>
    internal IReadOnlyList<NodeOutage> Outages { get; set; } = [];

    /// <summary>The replicas that the scenario does not lose permanently, by node number.</summary>
    internal IReadOnlyList<int> SurvivingReplicas => Surviving(Replicas);

    /// <summary>The nodes that run no part of the target or of the components behind it.</summary>
    internal IReadOnlySet<int> UnrelatedNodes { get; set; } = new HashSet<int>();

    /// <summary>The outage that destroyed each write that a write-behind cache never flushed.</summary>
    internal IReadOnlyDictionary<int, NodeOutage> DroppedWrites { get; set; } =
        new Dictionary<int, NodeOutage>();

    /// <summary>Tests whether writes to a key reach the store of <see cref="Truth"/>; null if all do.</summary>
    internal Func<string, bool>? IsKeyTracked { get; set; }

    /// <summary>Whether a gateway sent acknowledged writes to another store than that of <see cref="Truth"/>.</summary>
    internal bool HasUntrackedWrites =>
        IsKept
        && IsKeyTracked is not null
        && History
            .Lend()
            .Any(one => one is { Outcome: Outcome.Succeeded, OnlyReads: false } && !IsTracked(one));

    /// <summary>The number of nodes in the topology.</summary>
    internal int NodeCount { get; set; }

    /// <summary>Returns which writes survive in <see cref="Truth"/> or in <see cref="Origin"/>.</summary>
    internal WriteFates FatesIn(GroundTruth store) =>
        store == Origin
            ? new(
                Whole.Operations.Count,
                store,
                Surviving(Enumerable.Range(0, NodeCount)),
                startedAgain: null
            )
            : new(Whole.Operations.Count, store, LiveReplicas, SurvivingReplicas);

    /// <summary>Returns whether a write went to the store of <see cref="Truth"/>.</summary>
    internal bool IsTracked(Operation write) => IsKeyTracked?.Invoke(write.Key ?? "") != false;

    private IReadOnlyList<int> Surviving(IEnumerable<int> nodes) =>
        [.. nodes.Except(Outages.Where(outage => outage.IsPermanent).Select(outage => outage.Node))];

    /// <summary>Those of what was told that clients asked for, as they stand in <see cref="Whole"/>.</summary>
    public IReadOnlyList<Operation> OfClients(IReadOnlyList<Operation> told)
    {
        int before = Told.Operations.Count - Whole.Operations.Count;
        return before == 0
            ? told
            :
            [
                .. told.Where(operation => operation.Index >= before)
                    .Select(operation => Whole.Operations[operation.Index - before]),
            ];
    }

    /// <summary>Whether its own clients asked for something.</summary>
    public bool Asked(Operation operation) => _isOwn[operation.Process];

    /// <summary>The place in <see cref="Regions"/> of a process's region.</summary>
    public int RegionIndexOf(int process) => _regionIndexOfProcess[process];
}

/// <summary>Acknowledged writes that somebody who read all data after a run did not find.</summary>
/// <param name="Lost">The writes, as they stand in the history.</param>
/// <param name="AreAll">
/// Whether no other can be lost: a register shows only the last of its writes, a set or a list shows all.
/// </param>
public sealed record FoundLosses(IReadOnlyList<Operation> Lost, bool AreAll);
