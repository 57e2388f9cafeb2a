using System.Diagnostics;
using System.Globalization;
using Simulation.Kernel.Time;
using Simulation.Real.Adapters;
using Simulation.Real.Targets;

namespace Simulation.Real;

/// <summary>
/// Manages failover for a PostgreSQL cluster that simlab started. If no standby can reach the primary, it
/// promotes the most advanced standby, repoints the others, and later rebuilds the unreachable nodes as
/// standbys.
/// </summary>
/// <remarks>
/// Reachability comes from the active faults, not from probes, so a busy machine causes no failover.
/// </remarks>
/// <param name="members">The nodes. The first is the initial primary.</param>
/// <param name="promoteAfter">How long the primary may be unreachable.</param>
internal sealed class PostgresFailover(IReadOnlyList<RealNode> members, SimDuration promoteAfter)
{
    private const string WalPositionQuery =
        "select greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);
    private static readonly SimDuration QueryTimeout = 10.Seconds;

    /// <summary>
    /// The nodes whose WAL may have diverged, each with its rebuild task once that has started.
    /// </summary>
    private readonly Dictionary<RealNode, Task?> _divergedNodes = [];
    private RealNode _primary = members[0];

    private IEnumerable<RealNode> Standbys =>
        members.Where(member =>
            member != _primary && member.IsRunning && !_divergedNodes.ContainsKey(member)
        );

    /// <summary>Monitors the cluster until a task completes.</summary>
    public async Task Watch(Task until)
    {
        long reachedAt = Stopwatch.GetTimestamp();
        while (!await until.EndsWithin(PollInterval))
        {
            if (Standbys.Any(ReachesPrimary) || (_primary.IsRunning && !Standbys.Any()))
            {
                reachedAt = Stopwatch.GetTimestamp();
            }
            else if (Stopwatch.GetElapsedTime(reachedAt) >= promoteAfter.ToTimeSpan())
            {
                await Promote();
            }

            foreach ((RealNode member, Task? rebuild) in _divergedNodes.ToArray())
            {
                if (rebuild is { IsCompletedSuccessfully: true })
                {
                    _divergedNodes.Remove(member);
                }
                else if (rebuild is null or { IsFaulted: true } && member.IsRunning && ReachesPrimary(member))
                {
                    _divergedNodes[member] = member.Rebuild(_primary);
                }
            }
        }

        await Task.WhenAll(_divergedNodes.Values.OfType<Task>())
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private bool ReachesPrimary(RealNode member) =>
        _primary.IsRunning && member.Port?.CanReach(_primary.Port!) != false;

    private async Task Promote()
    {
        List<(RealNode Member, long Position)> candidates = [];
        foreach (RealNode standby in Standbys)
        {
            if (
                long.TryParse(
                    await Query(standby, WalPositionQuery),
                    CultureInfo.InvariantCulture,
                    out long bytes
                )
            )
            {
                candidates.Add((standby, bytes));
            }
        }

        if (candidates.Count == 0)
        {
            return;
        }

        RealNode chosen = candidates.MaxBy(candidate => candidate.Position).Member;
        if (await Query(chosen, "select pg_promote(wait => false)") is null)
        {
            return;
        }

        _primary = chosen;
        string follow =
            $"alter system set primary_conninfo = '{PostgresProgram.ConnectionStringTo(chosen.Ports!)}'";
        foreach (RealNode other in members.Except([chosen]))
        {
            bool follows =
                candidates.Exists(candidate => candidate.Member == other)
                && await Query(other, follow) is not null
                && await Query(other, "select pg_reload_conf()") is not null;
            if (!follows)
            {
                _divergedNodes[other] = null;
            }
        }
    }

    private static Task<string?> Query(RealNode member, string statement) =>
        ((PostgresAdapter)member.AdminAdapter).Query(statement, QueryTimeout);
}
