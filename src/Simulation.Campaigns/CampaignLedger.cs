namespace Simulation.Campaigns;

/// <summary>
/// Tracks which trials of a campaign are waiting, leased or done. Each trial keeps its first result, even if
/// it runs again.
/// </summary>
/// <param name="crashesMax">How often a slot may die while running a trial alone before the trial is
/// abandoned.</param>
internal sealed class CampaignLedger(int crashesMax = 2)
{
    /// <summary>
    /// The target running time of a lease, chosen to keep cores busy with both short and long trials.
    /// </summary>
    private const int LeaseMilliseconds = 200;

    private const int LeaseTrialsMax = 256;

    /// <summary>
    /// The maximum size of one page of results, well below the frame limit of a connection.
    /// </summary>
    private const int PageBytesMax = 4 << 20;

    private readonly Queue<int> _requeuedTrials = new();
    private readonly Queue<int> _suspectTrials = new();
    private readonly Dictionary<int, int> _crashCounts = [];
    private readonly SortedSet<int> _contradictedTrials = [];
    private TrialResult?[] _results = [];
    private TrialState[] _states = [];
    private int _nextTrial;
    private int _waitingCount;

    /// <summary>The state of a trial that has no result yet.</summary>
    private enum TrialState : byte
    {
        /// <summary>Ready to be leased.</summary>
        Waiting,

        /// <summary>Leased to a slot.</summary>
        Out,

        /// <summary>
        /// Was leased to a slot that was lost. It is leased again on its own, after all other trials.
        /// </summary>
        Suspect,
    }

    /// <summary>The number of trials, or 0 before the plan is known.</summary>
    public int TrialCount => _results.Length;

    /// <summary>The number of trials with a result.</summary>
    public int DoneCount { get; private set; }

    public int FailedCount { get; private set; }

    public int UnknownCount { get; private set; }

    /// <summary>The number of trials that ended in an internal error.</summary>
    public int ErrorCount { get; private set; }

    /// <summary>The trials whose fingerprint changed when they ran again.</summary>
    public IEnumerable<int> ContradictedTrials => _contradictedTrials;

    public bool IsDone => DoneCount == TrialCount;

    public void Initialize(int trials)
    {
        _results = new TrialResult?[trials];
        _states = new TrialState[trials];
        _waitingCount = trials;
    }

    /// <summary>Restores the state from a snapshot.</summary>
    public void Initialize(Standing snapshot)
    {
        Initialize(snapshot.Trials);
        Apply(new Recorded(snapshot.Results, snapshot.Contradicted));
        Apply(new Leased(snapshot.Out));
    }

    /// <summary>Returns a snapshot of the state.</summary>
    public Standing ToSnapshot(string name, string brief) =>
        new(
            name,
            TrialCount,
            brief,
            [.. GetResults(0, TrialCount)],
            [.. _contradictedTrials],
            [.. Enumerable.Range(0, TrialCount).Where(trial => _states[trial] != TrialState.Waiting)]
        );

    /// <summary>Leases the next trials. The lease is empty if all trials are done or leased.</summary>
    /// <param name="milliseconds">The slot's time per trial. If 0 (unknown), the lease has one trial.</param>
    /// <param name="slots">The number of slots. Leases shrink near the end so that all slots get
    /// work.</param>
    public Lease CreateLease(int milliseconds, int slots)
    {
        int fair = Math.Max(1, _waitingCount / (3 * Math.Max(1, slots)));
        int wanted = milliseconds == 0 ? 1 : Math.Clamp(LeaseMilliseconds / milliseconds, 1, LeaseTrialsMax);
        var trials = new List<int>();
        while (trials.Count < Math.Min(wanted, fair) && TakeNextTrial() is { } trial)
        {
            SetState(trial, TrialState.Out);
            trials.Add(trial);
        }

        if (trials.Count == 0 && TakeNextSuspect() is { } suspect)
        {
            SetState(suspect, TrialState.Out);
            return new Lease([suspect], IsSuspect: true);
        }

        return new Lease([.. trials], IsSuspect: false);
    }

    /// <summary>Marks trials as leased because a slot reports that it holds them.</summary>
    public void MarkLeased(IEnumerable<int> trials)
    {
        foreach (int trial in trials.Where(IsPending))
        {
            SetState(trial, TrialState.Out);
        }
    }

    /// <summary>Requeues trials that a slot never received, unless they have a result by now.</summary>
    public void Requeue(IEnumerable<int> trials)
    {
        foreach (int trial in trials.Where(IsPending))
        {
            SetState(trial, TrialState.Waiting);
            _requeuedTrials.Enqueue(trial);
        }
    }

    /// <summary>
    /// Requeues the trials of a lost slot as suspects, since one of them may have crashed it.
    /// </summary>
    /// <param name="trials">The trials that the slot held.</param>
    /// <param name="wasAlone">Whether the slot was running a single suspect trial.</param>
    /// <returns>The trials that have reached the limit of lost slots.</returns>
    public IReadOnlyList<int> RequeueAsSuspects(IEnumerable<int> trials, bool wasAlone)
    {
        var poison = new List<int>();
        foreach (int trial in trials.Where(IsPending))
        {
            int losses = _crashCounts[trial] = _crashCounts.GetValueOrDefault(trial) + (wasAlone ? 1 : 0);
            if (losses >= crashesMax)
            {
                poison.Add(trial);
            }

            SetState(trial, TrialState.Suspect);
            _suspectTrials.Enqueue(trial);
        }

        return poison;
    }

    /// <summary>
    /// Returns the results that are new and the trials that contradict a stored result. Changes no state.
    /// </summary>
    public Recorded SelectNew(IReadOnlyList<TrialResult> results)
    {
        var fresh = new Dictionary<int, TrialResult>();
        var contradicted = new List<int>();
        foreach (TrialResult result in results.Where(one => one.Trial < TrialCount))
        {
            TrialResult? known = _results[result.Trial] ?? fresh.GetValueOrDefault(result.Trial);
            if (known is null)
            {
                fresh.Add(result.Trial, result);
            }
            else if (Contradicts(known, result) && !_contradictedTrials.Contains(result.Trial))
            {
                contradicted.Add(result.Trial);
            }
        }

        return new Recorded(
            [.. results.Where(result => ReferenceEquals(fresh.GetValueOrDefault(result.Trial), result))],
            [.. contradicted]
        );
    }

    /// <summary>Returns the recorded results in a range of trials.</summary>
    public IEnumerable<TrialResult> GetResults(int from, int count) =>
        _results.Skip(from).Take(count).OfType<TrialResult>();

    /// <summary>
    /// Returns one page of the results in a range of trials, with the start of the next page.
    /// </summary>
    public CampaignResults GetResultsPage(int from, int count)
    {
        var recorded = new List<TrialResult>();
        long bytes = 0;
        int next = from;
        for (int end = Math.Min(TrialCount, from + count); next < end; next++)
        {
            bytes += _results[next]?.BytesMax ?? 0;
            if (bytes > PageBytesMax && recorded.Count > 0)
            {
                break;
            }

            if (_results[next] is { } result)
            {
                recorded.Add(result);
            }
        }

        next = Math.Max(next, from + 1);
        return new CampaignResults([.. recorded], [.. _contradictedTrials.GetViewBetween(from, next - 1)])
        {
            Next = next,
        };
    }

    /// <summary>Applies stored results.</summary>
    public void Apply(Recorded recorded)
    {
        foreach (TrialResult result in recorded.Results)
        {
            SetState(result.Trial, TrialState.Waiting);
            _waitingCount--;
            _results[result.Trial] = result;
            DoneCount++;
            FailedCount += result.Verdict == TrialVerdict.Failed ? 1 : 0;
            UnknownCount += result.Verdict == TrialVerdict.Unknown ? 1 : 0;
            ErrorCount += result.Verdict == TrialVerdict.Error ? 1 : 0;
        }

        _contradictedTrials.UnionWith(recorded.Contradicted);
    }

    /// <summary>
    /// Applies a lease during recovery. Its trials without a result are either still running or were lost
    /// with their slot, so they become suspects.
    /// </summary>
    public void Apply(Leased leased)
    {
        foreach (int trial in leased.Trials.Where(IsPending))
        {
            SetState(trial, TrialState.Suspect);
            _suspectTrials.Enqueue(trial);
        }
    }

    /// <summary>A trial that did not finish has no fingerprint and contradicts nothing.</summary>
    private static bool Contradicts(TrialResult known, TrialResult again) =>
        known.Fingerprint.Length > 0
        && again.Fingerprint.Length > 0
        && known.Fingerprint != again.Fingerprint;

    /// <summary>
    /// Returns whether a trial still needs a result. Numbers outside the plan come from a deleted campaign.
    /// </summary>
    private bool IsPending(int trial) => trial < TrialCount && _results[trial] is null;

    private void SetState(int trial, TrialState state)
    {
        _waitingCount += (_states[trial], state) switch
        {
            (TrialState.Waiting, not TrialState.Waiting) => -1,
            (not TrialState.Waiting, TrialState.Waiting) => 1,
            _ => 0,
        };
        _states[trial] = state;
    }

    private int? TakeNextTrial()
    {
        while (_requeuedTrials.TryDequeue(out int returned))
        {
            if (IsPending(returned) && _states[returned] == TrialState.Waiting)
            {
                return returned;
            }
        }

        while (_nextTrial < TrialCount)
        {
            int trial = _nextTrial++;
            if (IsPending(trial) && _states[trial] == TrialState.Waiting)
            {
                return trial;
            }
        }

        return null;
    }

    private int? TakeNextSuspect()
    {
        while (_suspectTrials.TryDequeue(out int suspect))
        {
            if (IsPending(suspect) && _states[suspect] == TrialState.Suspect)
            {
                return suspect;
            }
        }

        return null;
    }
}
