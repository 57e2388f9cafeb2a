using Simulation.Kernel.Nodes;

namespace Simulation.Kernel.Faults;

/// <summary>Counts the leader changes that a fault has requested, when the new leaders take over.</summary>
internal sealed class LeaderMoves
{
    private readonly HashSet<(string Group, int? Partition)> _moved = [];
    private readonly Roles _roles;
    private readonly FaultEffect.Tally _tally;
    private readonly Func<LeaderChange, bool> _isRequested;

    /// <summary>Starts counting. Each group or partition counts at most once.</summary>
    public LeaderMoves(Roles roles, FaultEffect.Tally tally, Func<LeaderChange, bool> isRequested)
    {
        (_roles, _tally, _isRequested) = (roles, tally, isRequested);
        roles.LeaderChanged += OnLeaderChanged;
    }

    /// <summary>Whether any leader has moved.</summary>
    public bool HasMoved => _moved.Count > 0;

    /// <summary>Returns whether a leader got its role from its predecessor, and not by a failover.</summary>
    public static bool IsHandover(LeaderChange change) =>
        change.Process.CurrentProcess is IHandsOver { LeadsByHandover: true };

    /// <summary>Stops counting.</summary>
    public void Stop() => _roles.LeaderChanged -= OnLeaderChanged;

    private void OnLeaderChanged(LeaderChange change)
    {
        if (change.Leads && _isRequested(change) && _moved.Add((change.Process.GroupName, change.Partition)))
        {
            _tally.Add();
        }
    }
}
