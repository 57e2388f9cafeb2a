using System.Diagnostics;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace Simulation.Campaigns;

/// <summary>
/// Runs one trial at a time. Gets a campaign from the directory, leases trials from it, runs them on a
/// separate thread, and resends the results until the campaign has stored them.
/// </summary>
internal sealed class SlotActor : ReceiveActor, IWithTimers
{
    /// <summary>
    /// The longest trial time at which the next lease is prefetched. Longer trials are left for idle slots.
    /// </summary>
    private const int PrefetchTrialMillisecondsMax = 100;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1.5);
    private static readonly TimeSpan IdlePollInterval = TimeSpan.FromMilliseconds(100);

    private readonly IActorRef _campaigns;
    private readonly IActorRef _directory;
    private readonly Func<string, ITrialRunner?> _createRunner;
    private readonly SortedDictionary<int, (string Campaign, Report Report)> _unackedReports = [];
    private readonly HashSet<string> _refusedCampaigns = new(StringComparer.Ordinal);
    private ITrialRunner? _runner;
    private string _campaignId = "";
    private Lease? _runningLease;
    private Lease? _prefetchedLease;
    private bool _isPullPending;
    private int _trialMilliseconds;
    private int _lastReportNumber;

    public SlotActor(IActorRef campaigns, IActorRef directory, Func<string, ITrialRunner?> createRunner)
    {
        _campaigns = campaigns;
        _directory = directory;
        _createRunner = createRunner;
        Receive<PollTick>(_ => RequestWork());
        Receive<Work>(ChooseCampaign);
        Receive<Brief>(CreateRunner);
        Receive<Lease>(HandleLease);
        Receive<LeaseFinished>(HandleLeaseFinished);
        Receive<LeaseFailed>(_ => DropLeases());
        Receive<Acknowledge>(stored => _unackedReports.Remove(stored.Number));
        Receive<ResendTick>(_ => ResendReports());
    }

    /// <inheritdoc/>
    public ITimerScheduler Timers { get; set; } = null!;

    /// <inheritdoc/>
    protected override void PreStart()
    {
        Timers.StartPeriodicTimer("report-again", new ResendTick(), RetryInterval);
        RequestWork();
    }

    /// <inheritdoc/>
    protected override void PostStop() => _runner?.Dispose();

    /// <summary>Requests work from the directory, and schedules a retry in case there is no reply.</summary>
    private void RequestWork()
    {
        if (_runningLease is null)
        {
            _directory.Tell(DirectoryActor.WrapInEnvelope(new AskWork()));
            RequestWorkAfter(RetryInterval);
        }
    }

    private void RequestWorkAfter(TimeSpan length) => Timers.StartSingleTimer("look", new PollTick(), length);

    /// <summary>Picks the next campaign in round-robin order.</summary>
    private void ChooseCampaign(Work work)
    {
        if (_runningLease is not null)
        {
            return;
        }

        string[] open = [.. work.Campaigns.Where(campaign => !_refusedCampaigns.Contains(campaign))];
        if (open.Length == 0)
        {
            LeaveCampaign();
            RequestWorkAfter(IdlePollInterval);
            return;
        }

        string next = Array.Find(open, campaign => string.CompareOrdinal(campaign, _campaignId) > 0)
            ?? open[0];
        if (next != _campaignId)
        {
            LeaveCampaign();
            _campaignId = next;
        }

        if (_runner is null)
        {
            SendToCampaign(_campaignId, new AskBrief());
        }
        else
        {
            RequestLease();
        }
    }

    private void CreateRunner(Brief brief)
    {
        if (_runningLease is not null || _runner is not null || brief.Campaign != _campaignId)
        {
            return;
        }

        _runner = _createRunner(brief.Text);
        if (_runner is not null)
        {
            RequestLease();
            return;
        }

        _refusedCampaigns.Add(brief.Campaign);
        RequestWork();
    }

    private void LeaveCampaign()
    {
        _runner?.Dispose();
        _runner = null;
        _campaignId = "";
        _trialMilliseconds = 0;
    }

    private void RequestLease()
    {
        _isPullPending = true;
        SendToCampaign(_campaignId, new Pull(_trialMilliseconds, _runningLease?.Trials ?? []));
        if (_runningLease is null)
        {
            RequestWorkAfter(RetryInterval);
        }
    }

    private void HandleLease(Lease lease)
    {
        _isPullPending = false;
        if (_runner is not null && _runningLease is null)
        {
            Start(lease);
        }
        else if (
            _runningLease is { } running
            && _prefetchedLease is null
            && !lease.Trials.Intersect(running.Trials).Any()
        )
        {
            // Any other lease answers a duplicate request. The next request returns its trials to the
            // campaign.
            _prefetchedLease = lease.Trials.Length > 0 ? lease : null;
        }
    }

    private void Start(Lease lease)
    {
        if (lease.Trials.Length == 0)
        {
            RequestWorkAfter(IdlePollInterval);
            return;
        }

        Timers.Cancel("look");
        _runningLease = lease;
        _prefetchedLease = null;
        (ITrialRunner runner, IActorRef self) = (_runner!, Self);
        var thread = new Thread(() => Run(runner, lease, self)) { IsBackground = true, Name = "trials" };
        thread.Start();
        if (_trialMilliseconds is > 0 and <= PrefetchTrialMillisecondsMax)
        {
            RequestLease();
        }
    }

    /// <summary>Runs a lease. Called on the trial thread.</summary>
    private static void Run(ITrialRunner runner, Lease lease, IActorRef self)
    {
        var watch = Stopwatch.StartNew();
        try
        {
            TrialResult[] results = runner.Run(lease.Trials, lease.IsSuspect);
            int each = (int)Math.Max(1, watch.ElapsedMilliseconds / lease.Trials.Length);
            self.Tell(new LeaseFinished(results, each));
        }
        catch (OperationCanceledException)
        {
            // The slot has stopped, and the campaign requeues its trials.
        }
#pragma warning disable CA1031 // An unhandled exception on this thread would kill the process and its other slots.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            self.Tell(new LeaseFailed(failure));
        }
    }

    private void HandleLeaseFinished(LeaseFinished ended)
    {
        _trialMilliseconds = UpdateEstimate(_trialMilliseconds, ended.Milliseconds);
        var report = new Report(++_lastReportNumber, ended.Results);
        _unackedReports.Add(report.Number, (_campaignId, report));
        _runningLease = null;
        SendToCampaign(_campaignId, report);
        if (_prefetchedLease is { } lease)
        {
            Start(lease);
        }
        else if (_isPullPending)
        {
            RequestWorkAfter(RetryInterval);
        }
        else
        {
            RequestLease();
        }
    }

    /// <summary>
    /// Updates the moving average of the trial time. It falls faster than it rises, because JIT compilation
    /// makes the first trials hundreds of times slower.
    /// </summary>
    private static int UpdateEstimate(int before, int now) =>
        before == 0 ? now
        : now < before ? (before + (3 * now)) / 4
        : ((3 * before) + now + 3) / 4;

    /// <summary>
    /// Drops leases that this machine could not run. The next request returns their trials to the campaign.
    /// </summary>
    private void DropLeases()
    {
        _runningLease = null;
        _prefetchedLease = null;
        RequestWorkAfter(RetryInterval);
    }

    private void ResendReports()
    {
        foreach ((string campaign, Report report) in _unackedReports.Values)
        {
            SendToCampaign(campaign, report);
        }
    }

    private void SendToCampaign(string campaign, ICampaignMessage message) =>
        _campaigns.Tell(new ShardingEnvelope(campaign, message));

    private sealed record LeaseFinished(TrialResult[] Results, int Milliseconds);

    private sealed record LeaseFailed(Exception Failure);

    private sealed record PollTick;

    private sealed record ResendTick;
}
