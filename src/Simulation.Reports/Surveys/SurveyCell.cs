using System.Globalization;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Reports.Surveys;

/// <summary>The results of one workload in one run of a survey.</summary>
/// <param name="Requests">The number of requests that started in the measured window.</param>
/// <param name="Failed">The number of those requests that were refused or got no response.</param>
/// <param name="P99">The 99th percentile latency of the others, or null if there were none.</param>
internal sealed record WorkloadEffect(int Requests, int Failed, SimDuration? P99)
{
    /// <summary>The number of acknowledged writes that were lost, or null if the target stores nothing.</summary>
    public int? LostWrites { get; init; }

    /// <summary>The number of writes that were acknowledged in the whole run.</summary>
    public int AcknowledgedWrites { get; init; }

    /// <summary>Whether <see cref="LostWrites"/> is complete.</summary>
    public bool AreAllLossesKnown { get; init; } = true;

    /// <summary>The number of reads in the measured window that returned an overwritten value.</summary>
    public int StaleReads { get; init; }

    /// <summary>The recovery of errors and latency, or null if it could not be measured.</summary>
    public SurveyRecovery? ClientRecovery { get; init; }

    /// <summary>The recovery of the slowest backlog that the workload feeds, or null if it feeds none.</summary>
    public SurveyRecovery? BacklogRecovery { get; init; }

    /// <summary>The recovery of both the clients and the backlogs, or null if it could not be measured.</summary>
    public SurveyRecovery? Recovery =>
        ClientRecovery is null ? null : SurveyRecovery.Slowest([ClientRecovery, BacklogRecovery]);

    /// <summary>The time from the fault until clients are served without a repair, or null if unknown.</summary>
    public SettledTime? Outage { get; init; }

    /// <summary>The error rate in the last quarter of a longer run if that is worse, and otherwise zero.</summary>
    public double LaterErrorRatio { get; init; }

    /// <summary>The longer of <see cref="Recovery"/> and an outage that ended before the repair.</summary>
    public SurveyRecovery? LongestRecovery =>
        Recovery is { IsComplete: true } late
        && Outage is { HasEnded: true } early
        && !IsPermanent
        && early.Time > late.Time
            ? new(early.Time, IsComplete: true)
            : Recovery;

    /// <summary>Whether the fault is never repaired, so that <see cref="Recovery"/> starts with the fault.</summary>
    public bool IsPermanent { get; init; }

    /// <summary>The number of clients that were down, and so sent fewer requests.</summary>
    public int SilentClients { get; init; }

    /// <summary>The consistency models that were checked.</summary>
    public IReadOnlyList<string> Checked { get; init; } = [];

    /// <summary>The consistency models that the history violates.</summary>
    public IReadOnlyList<string> Violated { get; init; } = [];

    /// <summary>The consistency models that the checker could not decide.</summary>
    public IReadOnlyList<string> Undecided { get; init; } = [];

    /// <summary>The fraction of requests that failed, or zero if there were none.</summary>
    public double ErrorRatio => Requests == 0 ? 0 : Math.Max((double)Failed / Requests, LaterErrorRatio);

    /// <summary>The calls behind <see cref="P99"/>, or the requests if most of those failed.</summary>
    public LatencySample Sample =>
        Calls is { } calls && ErrorRatio <= 0.5 ? calls : new(Requests - Failed, Requests);

    /// <summary>The single calls if the requests are runs of a script's function, and otherwise null.</summary>
    public LatencySample? Calls { get; init; }
}

/// <summary>The recovery of a workload.</summary>
/// <param name="Time">The time from the repair, or from a permanent loss, to the end of the outage.</param>
/// <param name="IsComplete">False if the outage lasted to the end of the run, so the time is a lower bound.</param>
internal sealed record SurveyRecovery(SimDuration Time, bool IsComplete)
{
    /// <summary>Returns the recovery of a whole from those of its parts, or null if none is known.</summary>
    public static SurveyRecovery? Slowest(IEnumerable<SurveyRecovery?> parts) =>
        parts.OfType<SurveyRecovery>().ToList() is [_, ..] known
            ? new(known.Max(one => one.Time), known.TrueForAll(one => one.IsComplete))
            : null;
}

/// <summary>The degree to which the numbers of a cell can be trusted.</summary>
internal enum Certainty
{
    /// <summary>No assumption limits the numbers.</summary>
    Measured,

    /// <summary>Errors and latency may be higher than measured.</summary>
    LowerBound,

    /// <summary>The model is known to differ from the real system.</summary>
    Suspect,

    /// <summary>There are no usable numbers.</summary>
    Unknown,

    /// <summary>The scenario is a skeleton, in which the workload depends on the failed component.</summary>
    MayAffect,

    /// <summary>The scenario is a skeleton that shows no such dependency.</summary>
    NoKnownPath,
}

/// <summary>The effect of one fault on one workload.</summary>
/// <param name="Workload">The workload's name.</param>
/// <param name="Effects">
/// The results of the scenario as written, followed by those with alternative assumptions. Empty if there are
/// no usable numbers.
/// </param>
/// <param name="Certainty">The degree to which the numbers can be trusted.</param>
internal sealed record SurveyCell(string Workload, IReadOnlyList<WorkloadEffect> Effects, Certainty Certainty)
{
    /// <summary>The smallest difference between two error rates that is noticeable.</summary>
    public const double ErrorDifferenceMin = 0.01;

    /// <summary>The ids of the assumptions on which the cell depends.</summary>
    public IReadOnlyList<string> Assumptions { get; init; } = [];

    /// <summary>Whether the workload reaches a store whose data the model does not have.</summary>
    public bool HasUnknownLosses { get; init; }

    /// <summary>Whether the last of <see cref="Effects"/> is that of a run with fewer members.</summary>
    public bool EndsWithFewerMembers { get; init; }

    /// <summary>Whether the workload is a one-off job, which has writes and checks but no requests.</summary>
    public bool IsOfJob { get; init; }

    /// <summary>Whether the alternatives change the error rate noticeably.</summary>
    public bool IsErrorRange => Effects.Any(other => ErrorsDiffer(Effects[0], other));

    /// <summary>Whether the alternatives change the latency noticeably.</summary>
    public bool IsLatencyRange => Effects.Any(other => LatenciesDiffer(Effects[0], other));

    /// <summary>The error rate, such as <c>16%</c>, <c>0-100%</c> or <c>&gt;=16%</c>.</summary>
    public string Errors
    {
        get
        {
            if (Effects.Count == 0 || IsOfJob)
            {
                return Certainty switch
                {
                    _ when IsOfJob => Figures.Nothing,
                    Certainty.MayAffect => "may affect",
                    Certainty.NoKnownPath => Figures.Nothing,
                    _ => "unknown",
                };
            }

            string least = Percent(Effects.MinBy(effect => effect.ErrorRatio)!);
            string most = Percent(Effects.MaxBy(effect => effect.ErrorRatio)!);
            return Qualify(
                IsErrorRange ? $"{least.TrimEnd('%')}-{most}" : Percent(Effects[0]),
                IsErrorBound,
                IsErrorRange
            );
        }
    }

    /// <summary>The p99 latency as a value, range or bound. It leaves out runs in which most requests failed.</summary>
    public string P99
    {
        get
        {
            SimDuration[] known = KnownLatencies;
            if (known.Length == 0)
            {
                return Effects.Count == 0 ? "" : Figures.Nothing;
            }

            string text = IsP99Range
                ? $"{Figures.Length(known.Min())}-{Figures.Length(known.Max())}"
                : Figures.Length(known[0]);
            return Qualify(text, Certainty == Certainty.LowerBound, IsP99Range);
        }
    }

    /// <summary>Whether the error rate or the latency is a range whose upper end may be higher.</summary>
    internal bool HasOpenRange =>
        (IsErrorBound && IsErrorRange && !IsOfJob) || (Certainty == Certainty.LowerBound && IsP99Range);

    private bool IsErrorBound =>
        Certainty == Certainty.LowerBound && Effects.All(one => one.Failed < one.Requests);

    private bool IsP99Range => IsLatencyRange && KnownLatencies.Distinct().Skip(1).Any();

    private SimDuration[] KnownLatencies =>
        [
            .. Effects
                .Where(effect => !effect.Sample.IsMinority)
                .Select(effect => effect.P99)
                .OfType<SimDuration>(),
        ];

    /// <summary>The number of lost writes, or an empty string if no write was lost.</summary>
    public string LostWrites =>
        FormatLosses([.. Effects.Select(one => (one.LostWrites ?? 0, one.AreAllLossesKnown))]);

    /// <summary>Whether any of the runs ended without a recovery.</summary>
    public bool NeverRecovers => Effects.Any(effect => effect.Recovery is { IsComplete: false });

    /// <summary>The outage as a value or range.</summary>
    public string Outage
    {
        get
        {
            SettledTime[] runs =
            [
                .. Effects
                    .Select(one => one.Outage)
                    .OfType<SettledTime>()
                    .OrderBy(one => (one.State, one.Time)),
            ];
            return runs switch
            {
                _ when IsOfJob => "",
                [] => "unknown",
                _ when runs.Length < Effects.Count => "unknown",
                [var least, .., var most]
                    when least.State != most.State || most.Time > least.Time + 1.Seconds =>
                    $"{least.OutageText} to {most.OutageText}",
                [.., var most] when Certainty == Certainty.Suspect => most.OutageText.TrimEnd('?') + "?",
                [.., var most] => most.OutageText,
            };
        }
    }

    /// <summary>The time that a <c>recovery</c> rule checks, or an empty string if it is zero.</summary>
    public string Recovery => FormatKnown(effect => effect.LongestRecovery);

    /// <summary>The time from the repair until the recovery, or an empty string if there is none.</summary>
    public string AfterRepair =>
        Effects.Any(one => one.IsPermanent) ? "" : FormatKnown(effect => effect.Recovery);

    /// <summary>The time from the repair until requests succeed again, as a value or range.</summary>
    public string ClientRecovery => FormatRecoveries(Effects.Select(effect => effect.ClientRecovery));

    /// <summary>The models that any of the runs violates.</summary>
    public IReadOnlyList<string> Violated =>
        [.. Effects.SelectMany(effect => effect.Violated).Distinct(StringComparer.Ordinal)];

    /// <summary>The verdict on the consistency models, or an empty string if all of them hold.</summary>
    public string Consistency =>
        Violated.Count > 0 ? "violated"
        : Effects.Any(effect => effect.Undecided.Count > 0) ? "unknown"
        : "";

    /// <summary>The ids of the assumptions in parentheses, or an empty string.</summary>
    public string AssumptionIds => Assumptions.Count == 0 ? "" : $"({string.Join(',', Assumptions)})";

    /// <summary>Returns whether two error rates differ by at least one percentage point.</summary>
    public static bool ErrorsDiffer(WorkloadEffect one, WorkloadEffect other) =>
        Math.Abs(one.ErrorRatio - other.ErrorRatio) >= ErrorDifferenceMin;

    /// <summary>Returns whether two latencies are known and one is at least 25% above the other.</summary>
    public static bool LatenciesDiffer(WorkloadEffect one, WorkloadEffect other) =>
        one.P99 is { Nanoseconds: var first }
        && other.P99 is { Nanoseconds: var second }
        && Math.Max(first, second) > Math.Min(first, second) * 1.25;

    /// <summary>Returns whether only one recovery is complete, or their times differ by over a second.</summary>
    public static bool RecoveriesDiffer(SurveyRecovery? one, SurveyRecovery? other) =>
        one?.IsComplete != other?.IsComplete
        || (one is { IsComplete: true } && Math.Abs(one.Time.TotalSeconds - other!.Time.TotalSeconds) > 1);

    /// <summary>Formats an error rate. <c>0%</c> and <c>100%</c> are always exact.</summary>
    public static string Percent(WorkloadEffect effect)
    {
        double percent = effect.ErrorRatio * 100;
        return percent switch
        {
            > 0 and < 0.1 => "<0.1%",
            > 99 and < 100 => Format(Math.Min(percent, 99.9), "0.0"),
            _ => Format(percent, percent < 10 ? "0.#" : "0"),
        };

        static string Format(double value, string format) =>
            value.ToString(format, CultureInfo.InvariantCulture) + "%";
    }

    /// <summary>Formats the losses of several runs as a count, range or bound. Zero is an empty string.</summary>
    public static string FormatLosses(IReadOnlyList<(int Count, bool IsComplete)> runs)
    {
        (int least, int most) =
            runs.Count == 0 ? (0, 0) : (runs.Min(run => run.Count), runs.Max(run => run.Count));
        string count = (least == most ? "" : $"{Figures.Count(least)}-") + Figures.Count(most);
        return runs.All(run => run.IsComplete) ? (most == 0 ? "" : count)
            : most == 0 ? "unknown"
            : ">=" + count;
    }

    private static string FormatRecoveries(IEnumerable<SurveyRecovery?> runs)
    {
        static string Format(SurveyRecovery one) =>
            (one.IsComplete ? "" : "over ") + SettledTime.Format(one.Time);

        return runs.OfType<SurveyRecovery>().OrderBy(one => (!one.IsComplete, one.Time)).ToList() switch
        {
            [] or [.., { IsComplete: true, Time.Nanoseconds: 0 }] => "",
            [var least, .., var most] when RecoveriesDiffer(least, most) => $"{Format(least)}-{Format(most)}",
            [.., var most] => Format(most),
        };
    }

    private string FormatKnown(Func<WorkloadEffect, SurveyRecovery?> recovery) =>
        !IsOfJob && !NeverRecovers && Effects.Any(effect => effect.Recovery is null)
            ? "unknown"
            : FormatRecoveries(Effects.Select(recovery));

    private string Qualify(string value, bool isBound, bool isRange) =>
        isBound && isRange ? value + "+"
        : isBound ? ">=" + value.Replace("<0.1", "0", StringComparison.Ordinal)
        : Certainty == Certainty.Suspect ? value + "?"
        : value;
}
