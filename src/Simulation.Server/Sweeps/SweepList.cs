using Simulation.Campaigns.Storage;
using Simulation.Reports;

namespace Simulation.Server.Sweeps;

/// <summary>Reads the progress of the sweeps in a results folder.</summary>
internal sealed class SweepList(string root)
{
    private const int CacheMilliseconds = 500;

    private readonly Lock _lock = new();
    private readonly CampaignJournal _journal = new(Path.Combine(root, "campaigns.db"));
    private IReadOnlyList<CampaignStanding> _statuses = [];
    private long _polledAt = long.MinValue;

    /// <summary>
    /// Returns all campaigns, most recent first. The result is cached briefly so that clients share one read.
    /// </summary>
    public IReadOnlyList<CampaignStanding> Statuses()
    {
        lock (_lock)
        {
            long now = Environment.TickCount64;
            if (now - CacheMilliseconds > _polledAt)
            {
                _statuses = _journal.Look();
                _polledAt = now;
            }

            return _statuses;
        }
    }

    /// <summary>Returns whether a sweep is incomplete, and no process works on it.</summary>
    public bool IsInterrupted(CampaignStanding sweep) =>
        sweep.Done < sweep.Trials && !CampaignLock.IsHeld(root, sweep.Id);

    public JsonMap ToJson(CampaignStanding one) =>
        new JsonMap()
            .With("causes", one.CauseCount)
            .With("contradicted", one.Contradicted)
            .With("done", one.Done)
            .With("errors", one.Errors)
            .With("failed", one.Failed)
            .With("id", one.Id)
            .With("interrupted", IsInterrupted(one))
            .With("name", one.Name)
            .With("trials", one.Trials)
            .With("unknown", one.Unknown);
}
