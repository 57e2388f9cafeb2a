using System.Collections.Immutable;

namespace Simulation.Campaigns.Storage;

/// <summary>The status of a campaign, for display.</summary>
/// <param name="Id">The campaign's id.</param>
/// <param name="Name">The scenario's name.</param>
/// <param name="Trials">The number of planned trials.</param>
/// <param name="Done">The number of trials with a result.</param>
/// <param name="Failed">The number of trials that failed.</param>
/// <param name="Unknown">The number of trials with an unknown verdict.</param>
/// <param name="Contradicted">The number of trials whose fingerprint changed when they ran again.</param>
/// <param name="StoredAt">The time at which the plan or the latest result was stored.</param>
internal sealed record CampaignStanding(
    string Id,
    string Name,
    int Trials,
    int Done,
    int Failed,
    int Unknown,
    int Contradicted,
    DateTimeOffset StoredAt
)
{
    private const int ContradictedKeptMax = 12;

    /// <summary>The number of recorded trials that ended in an internal error.</summary>
    public int Errors { get; init; }

    /// <summary>The sweep specification, as stored with the plan.</summary>
    public string Brief { get; init; } = "";

    /// <summary>
    /// The causes of errors, then failures, then unknown verdicts, each with the most frequent first.
    /// </summary>
    public IEnumerable<FailureCause> Causes =>
        ByCause
            .Values.OrderByDescending(cause => cause.Verdict == TrialVerdict.Error)
            .ThenBy(cause => cause.Verdict)
            .ThenByDescending(cause => cause.Count)
            .ThenBy(cause => cause.Cheapest[0].Trial);

    /// <summary>The number of distinct causes.</summary>
    public int CauseCount => ByCause.Count;

    /// <summary>Up to 12 of the trials whose fingerprint changed when they ran again.</summary>
    public ImmutableArray<int> ContradictedTrials { get; init; } = [];

    private ImmutableSortedDictionary<string, FailureCause> ByCause { get; init; } =
        ImmutableSortedDictionary.Create<string, FailureCause>(StringComparer.Ordinal);

    /// <summary>Returns the status after more results were stored.</summary>
    internal CampaignStanding With(Recorded recorded, DateTimeOffset storedAt) =>
        this with
        {
            Done = Done + recorded.Results.Length,
            Failed = Failed + recorded.Results.Count(result => result.Verdict == TrialVerdict.Failed),
            Unknown = Unknown + recorded.Results.Count(result => result.Verdict == TrialVerdict.Unknown),
            Errors = Errors + recorded.Results.Count(result => result.Verdict == TrialVerdict.Error),
            Contradicted = Contradicted + recorded.Contradicted.Length,
            ContradictedTrials =
            [
                .. ContradictedTrials.Concat(recorded.Contradicted).Distinct().Take(ContradictedKeptMax),
            ],
            ByCause = recorded
                .Results.Where(result => result.Verdict != TrialVerdict.Held)
                .Aggregate(ByCause, Add),
            StoredAt = storedAt,
        };

    private static ImmutableSortedDictionary<string, FailureCause> Add(
        ImmutableSortedDictionary<string, FailureCause> causes,
        TrialResult result
    )
    {
        string key = $"{result.Verdict} {result.Group ?? result.Signature}";
        return causes.SetItem(
            key,
            causes.TryGetValue(key, out FailureCause? cause) ? cause.With(result) : FailureCause.Of(result)
        );
    }
}
