namespace Simulation.Services.Routing;

/// <summary>
/// Tracks the health of one replica. The state changes only after several consecutive checks, so that one
/// lost packet does not move traffic.
/// </summary>
internal sealed class HealthTracker(int unhealthyAfter, int healthyAfter, bool isProvisioned = true)
{
    private const int WindowSize = 10;

    private readonly Queue<bool> _recentResults = new();
    private int _contraryStreak;

    /// <summary>Whether the replica is healthy. A provisioned replica starts healthy.</summary>
    public bool IsHealthy { get; private set; } = isProvisioned;

    /// <summary>Whether the latest check contradicts <see cref="IsHealthy"/>.</summary>
    public bool IsChanging => _contraryStreak > 0;

    /// <summary>
    /// The number of successes among the last ten checks, and the number of those checks. Initially (1, 1).
    /// </summary>
    public (int Good, int Of) RecentSuccesses =>
        _recentResults.Count == 0 ? (1, 1) : (_recentResults.Count(good => good), _recentResults.Count);

    /// <summary>Records a check result. Returns true if the health changed.</summary>
    public bool RecordCheck(bool isGood)
    {
        _recentResults.Enqueue(isGood);
        if (_recentResults.Count > WindowSize)
        {
            _recentResults.Dequeue();
        }

        _contraryStreak = isGood == IsHealthy ? 0 : _contraryStreak + 1;
        if (_contraryStreak < (IsHealthy ? unhealthyAfter : healthyAfter))
        {
            return false;
        }

        IsHealthy = isGood;
        _contraryStreak = 0;
        return true;
    }
}
