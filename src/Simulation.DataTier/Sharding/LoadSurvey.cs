using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>Collects the request counts per partition and key from all servers.</summary>
/// <param name="context">The map controller's process.</param>
/// <param name="routers">The servers.</param>
/// <param name="mapStore">Provides the current shard map.</param>
/// <param name="timeout">How long to wait for unresponsive servers.</param>
internal sealed class LoadSurvey(
    IProcessContext context,
    IReadOnlyList<ProcessRef> routers,
    ShardMapStore mapStore,
    SimDuration timeout
)
{
    private readonly List<ShardingMessage.TellLoad> _reports = [];
    private readonly SortedSet<int> _respondedServers = [];
    private Action? _onCompleted;
    private SimTime _startedAt;
    private long _round;

    /// <summary>The request count of each partition.</summary>
    public long[] PartitionLoads =>
        [
            .. Enumerable
                .Range(0, mapStore.Ledger.Map.PartitionCount)
                .Select(part => _reports.Sum(report => report.Parts[part])),
        ];

    /// <summary>
    /// The request count of each key, in ordinal order. Empty unless partitioning is by range.
    /// </summary>
    public (string Key, long Load)[] KeyLoads =>
        [
            .. _reports
                .SelectMany(report => report.Keys)
                .GroupBy(entry => entry.Key, StringComparer.Ordinal)
                .OrderBy(group => group.Key, StringComparer.Ordinal)
                .Select(group => (group.Key, group.Sum(entry => entry.Load))),
        ];

    /// <summary>Starts a survey.</summary>
    /// <param name="round">A unique id for this survey.</param>
    /// <param name="onCompleted">Called when all servers have replied or the survey times out.</param>
    public void Begin(long round, Action onCompleted)
    {
        _round = round;
        _onCompleted = onCompleted;
        _startedAt = context.World.Loop.Now;
        _reports.Clear();
        _respondedServers.Clear();
        Resend();
    }

    /// <summary>
    /// Resends the request to servers that have not replied, or ends the survey if it has timed out.
    /// </summary>
    public void Resend()
    {
        if (_onCompleted is null)
        {
            return;
        }

        if (context.World.Loop.Now - _startedAt >= timeout)
        {
            End();
            return;
        }

        foreach (ProcessRef server in routers)
        {
            if (!_respondedServers.Contains(server.Index))
            {
                context.Send(server, new ShardingMessage.AskLoad(_round));
            }
        }
    }

    /// <summary>Handles a server's load report.</summary>
    public void OnReport(ProcessRef server, ShardingMessage.TellLoad report)
    {
        bool isCurrentRound = _onCompleted is not null && report.Round == _round;
        if (
            isCurrentRound
            && report.Parts.Count == mapStore.Ledger.Map.PartitionCount
            && _respondedServers.Add(server.Index)
        )
        {
            _reports.Add(report);
            if (_reports.Count == routers.Count)
            {
                End();
            }
        }
    }

    private void End()
    {
        Action onCompleted = _onCompleted!;
        _onCompleted = null;
        onCompleted();
    }
}
