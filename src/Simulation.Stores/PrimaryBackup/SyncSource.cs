using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// The calls of a MongoDB secondary that still wait for a silent former primary. Until they time out, it fetches no
/// records from the new primary, and reports its progress only in its replies to heartbeats.
/// </summary>
/// <remarks>
/// Both calls end when the former primary answers or refuses them. Source: <c>OplogFetcher::_setSocketTimeout</c> and
/// <c>SyncSourceFeedback::run</c> in MongoDB, with the defaults in <c>repl_server_parameters.idl</c>.
/// </remarks>
internal sealed class SyncSource(GroupMember self)
{
    /// <summary>A fetch has 5 s for the network. Its one retry has 2 s to find the position, and 5 s again.</summary>
    private static readonly SimDuration FetchTimeout = 12.Seconds;

    private static readonly SimDuration ReportTimeout = 30.Seconds;

    /// <summary>How long a fetch waits for new records, which is also the time between two idle reports.</summary>
    private readonly SimDuration _idleInterval =
        self.Options.ElectionTimeout < 60.Seconds ? self.Options.ElectionTimeout / 2 : 30.Seconds;

    private (ProcessRef Primary, SimTime HeardAt)? _current;
    private (ProcessRef Primary, SimTime HeardAt)? _awaited;

    public bool IsFetchBlocked => self.TrueTime - _awaited?.HeardAt < _idleInterval + FetchTimeout;

    public bool IsReportBlocked => _awaited is not null;

    /// <summary>Records a message from the primary, and ends the calls that no longer wait.</summary>
    public void OnHeard(ProcessRef primary)
    {
        if (_current?.Primary != primary)
        {
            _awaited ??= _current;
        }

        _current = (primary, self.TrueTime);
        if (_awaited is not var (former, heardAt))
        {
            return;
        }

        bool hasTimedOut = self.TrueTime - heardAt >= _idleInterval + ReportTimeout;
        if (hasTimedOut || !PeerState.IsSilent(self.Context.Address, former))
        {
            _awaited = null;
        }
        else if (self.Options.Mode != ReplicationMode.Async)
        {
            MechanismLog
                .In(self.Context.World)
                ?.AddPeriod(primary.GroupName, "blocked-secondary", Symptoms.Failures, heardAt)
                ?.Text =
                    $"the secondary {self.Context.Address.Node.Name} confirmed writes late, because its calls to the "
                    + $"former primary {former.Node.Name} had not timed out yet";
        }
    }
}
