using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>An expectation that failed or is unknown for a design.</summary>
/// <param name="Design">The design's display name.</param>
/// <param name="Run">The first run with this verdict.</param>
/// <param name="Expectation">The expectation's outcome in that run.</param>
/// <param name="OtherSeeds">The other seeds with the same verdict.</param>
internal sealed record Finding(
    string Design,
    RunResult Run,
    ExpectationOutcome Expectation,
    IReadOnlyList<ulong> OtherSeeds
)
{
    /// <summary>
    /// Returns all failed and unknown expectations, in file order and then by design, followed by the other checks
    /// that did not pass. A fault that did not take place is listed instead of the passes that it made unknown.
    /// </summary>
    public static IReadOnlyList<Finding> Of(Report report)
    {
        var open = (
            from one in report.Checks
            from check in one.Checks
            where check.Judgement != Judgement.Held && !check.IsWithheld
            select (one.Run, Check: check)
        ).ToLookup(one => ExpectationKey.Of(one.Check));
        bool HoldsIn(RunResult run, ExpectationKey key) =>
            !open[key].Any(one => ReferenceEquals(one.Run, run))
            && !run.Expectations.Any(one => one.LacksEvidence && ExpectationKey.Of(one) == key);

        return
        [
            .. from key in Keys(report).Union(open.Select(same => same.Key))
            let checksOfRun = open[key].ToLookup(one => (object)one.Run, ReferenceEqualityComparer.Instance)
            from design in report.Designs
            from same in design
                .Seeds.SelectMany(run => checksOfRun[run])
                .GroupBy(one => one.Check.Judgement)
                .OrderBy(same => same.Key)
            select new Finding(
                design.Title,
                same.First().Run,
                same.First().Check,
                [.. same.Skip(1).Select(one => one.Run.Seed)]
            )
            {
                Tally =
                    design.Seeds.Count > 1
                        ? $"holds in {design.Seeds.Count(run => HoldsIn(run, key))} of {design.Seeds.Count} seeds"
                        : "",
            },
        ];
    }

    /// <summary>Returns the distinct expectations in file order.</summary>
    public static IReadOnlyList<ExpectationKey> Keys(Report report) =>
        [
            .. report
                .Runs.SelectMany(run => run.Expectations)
                .Select(ExpectationKey.Of)
                .Distinct()
                .OrderBy(key => key.Line),
        ];

    /// <summary>In how many seeds the check holds, or an empty string if the design has one seed.</summary>
    internal string Tally { get; private init; } = "";

    /// <summary>The verdict as a word at the start of a line.</summary>
    internal string Word =>
        Expectation switch
        {
            { Judgement: Judgement.Unknown } => "Unknown",
            { IsWarning: true } => "Warning",
            _ => "Failed",
        };

    /// <summary>The expectation's text, followed by the part of the run that it covers.</summary>
    public string Sentence =>
        Expectation.Part.Length == 0 ? Expectation.That : $"{Expectation.That} {Expectation.Part}";

    /// <summary>
    /// The actual result, such as <c>was 208</c> or <c>stale-read</c>. Empty if nothing was measured.
    /// </summary>
    public string Instead
    {
        get
        {
            string was = Expectation.ShortWas;
            return Expectation.LongerRun is { } length && was.Length > 0 ? $"was {was}, in a run of {length}"
                : was.Length > 0 && !char.IsAsciiLetter(was[0]) ? "was " + was
                : was;
        }
    }

    /// <summary>The explanation, formatted as sentences.</summary>
    public string Because => string.Join('\n', Expectation.Because.Split('\n').Select(Prose.Sentence));

    /// <summary>Returns the replay command for a report, or null if its runs cannot be replayed by id.</summary>
    internal static string? Replay(Report report, RunResult run, ExpectationOutcome expectation) =>
        report.Stores(run) && expectation.LongerRun is null ? Replay(run, expectation, report.Root) : null;

    /// <summary>Says how to see a finding that the shown run does not have, or returns null.</summary>
    internal string? DescribeRepeat(Report report) =>
        Expectation.LongerRun is { } length ? $"To see it, add --seed {Run.Seed} --set duration={length}."
        : Run.Seed == report.Seed ? null
        : $"To see it, add --seed {Run.Seed}.";

    private static string? Replay(RunResult run, ExpectationOutcome expectation, string? root)
    {
        string? key =
            expectation.Key?.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_') == true
                ? expectation.Key
                : null;
        return run.IsRepeatable
            ? PrintedCommand.Replay(run, root, expectation.At, PrintedCommand.Option("--key", key))
            : null;
    }
}

/// <summary>Identifies an expectation across runs.</summary>
/// <param name="File">The scenario file.</param>
/// <param name="Line">The 1-based line number.</param>
/// <param name="That">The expectation's text.</param>
internal sealed record ExpectationKey(string File, int Line, string That)
{
    /// <inheritdoc cref="ExpectationOutcome.Occurrence"/>
    internal int Occurrence { get; init; }

    /// <summary>Returns the key of an expectation's outcome.</summary>
    public static ExpectationKey Of(ExpectationOutcome expectation) =>
        new(expectation.File, expectation.Line, expectation.That) { Occurrence = expectation.Occurrence };
}
