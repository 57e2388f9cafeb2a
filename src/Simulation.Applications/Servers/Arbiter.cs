using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Servers;

/// <summary>Asks a replica for its <see cref="ReplicaReport"/>, or an arbiter for its <see cref="Vote"/>.</summary>
internal sealed record Heartbeat;

/// <summary>A replica's reply to a <see cref="Heartbeat"/>.</summary>
/// <param name="Status">The state of its server.</param>
/// <param name="Term">The number of the term that its data follows.</param>
/// <param name="IsEligible">Whether the rules allow it to be promoted.</param>
internal sealed record ReplicaReport(ServerStatus Status, int Term, bool IsEligible);

/// <summary>An arbiter's reply to a <see cref="Heartbeat"/>.</summary>
/// <param name="FailedTerm">The number of the term whose primary it finds down, or null.</param>
internal sealed record Vote(int? FailedTerm);

/// <summary>
/// A member of Patroni's DCS, or a Sentinel. The cluster's shared state is one object, which a replica may read and
/// change only while a majority of the arbiters answer it.
/// </summary>
/// <param name="downAfter">The silence after which it finds the primary down, or null if it does not watch it.</param>
internal sealed class Arbiter(ServerComponent cluster, SimDuration? downAfter) : Process
{
    public const string Role = "arbiter";

    private int _watchedTerm;
    private SimDuration _silence;

    protected override void OnStart()
    {
        TakeRole(Role);
        if (downAfter is not null)
        {
            ProcessTimer? timer = null;
            timer = CreateTimer("ping", () =>
            {
                timer!.Set(cluster.HeartbeatInterval);
                Ping();
            });
            timer.Set(cluster.HeartbeatInterval);
        }
    }

    protected override void OnMessage(ProcessRef source, object message)
    {
        if (message is Heartbeat)
        {
            Send(source, new Vote(_silence > downAfter ? _watchedTerm : null));
        }
        else if (message is ReplicaReport && source == cluster.Primary.Address)
        {
            _silence = SimDuration.Zero;
        }
    }

    private void Ping()
    {
        // Counting intervals instead of reading the clock keeps a paused arbiter from suspecting the primary.
        int term = cluster.Ledger.Current.Number;
        _silence = (term == _watchedTerm ? _silence : SimDuration.Zero) + cluster.HeartbeatInterval;
        _watchedTerm = term;
        Send(cluster.Primary.Address, new Heartbeat());
    }
}
