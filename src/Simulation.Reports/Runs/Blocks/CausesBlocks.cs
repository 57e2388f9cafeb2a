using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Playbacks;
using Simulation.Reports.Terminal;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Lays out the explanations of what broke, for whom and why.</summary>
internal sealed class CausesBlocks
{
    /// <summary>The maximum number of faults that the brief section lists without an explanation.</summary>
    private const int OtherFaultsMax = 2;

    /// <summary>The maximum number of reasons in the one-line form of an explanation.</summary>
    private const int ReasonsMax = 2;

    private const int WaterfallsMax = 20;

    private readonly Report _report;
    private readonly string[] _held;

    /// <summary>The explanations, with the most important first.</summary>
    private readonly Explanation[] _explanations;

    /// <summary>Collects the explanations of all designs.</summary>
    public CausesBlocks(Report report)
    {
        _report = report;
        _explanations = Explanations.Of(report);
        _held = HeldChecks.Describe(
            report,
            _explanations.Any(one => one.Views.Count > 0 || one.HasOwnSection)
        );
    }

    /// <summary>Returns the section with all explanations that no other section has.</summary>
    public static Section Of(Report report) => new CausesBlocks(report).After(0);

    /// <summary>Returns the number of explanations that add at least as much as a level.</summary>
    public int CountUpTo(Novelty level) => _explanations.Count(one => one.Novelty <= level);

    /// <summary>Returns that section without the most important explanations.</summary>
    public Section After(int skipped)
    {
        Explanation? main = Array.Find(_explanations, one => one.Chain is not null);
        return SectionOf(
            _explanations
                .Skip(skipped)
                .Where(one => !one.HasOwnSection)
                .SelectMany(
                    (one, rank) => BlocksOf(one, rank < WaterfallsMax ? WaterfallOf(one, one == main) : null)
                )
        );
    }

    /// <summary>Returns the most important explanations, and the faults that have no chain among them.</summary>
    /// <param name="fullMax">The number that have all their lines. The others have one.</param>
    public Section Brief(int explanationsMax, int fullMax = int.MaxValue)
    {
        int omitted = _explanations.Length - explanationsMax;
        string label = _explanations.Length == 0 ? "" : "injected: ";
        string[] faults =
        [
            .. _report
                .Runs.SelectMany(run => run.Faults.Select(fault => (Run: run, Fault: fault)))
                .Where(one => !one.Fault.TouchedNothing && !IsInReshardingTable(one.Run, one.Fault))
                .DistinctBy(one => one.Fault.Id, StringComparer.Ordinal)
                .Where(one =>
                    !_explanations
                        .Take(explanationsMax)
                        .Any(shown => shown.Origin == Explanations.OriginOf(one.Fault))
                )
                .OrderBy(one => TestedRole(one.Run, one.Fault) is null)
                .Select(one =>
                    (TestedRole(one.Run, one.Fault) ?? label)
                    + Prose.WithShortTimes(FaultBlocks.Describe(_report, one.Run, one.Fault))
                ),
        ];
        Section section = SectionOf([
            .. BlocksOfFirst(explanationsMax, fullMax),
            BulletList.Of(faults) with
            {
                TerminalItemsMax = OtherFaultsMax,
            },
            BulletList.Of(_held) with
            {
                In = Formats.Terminal,
            },
        ]);
        return _explanations.Length == 0 ? section with { Title = "Faults" }
            : omitted <= 0 ? section
            : section with
            {
                Subtitle =
                    $"{section.Subtitle}; the first {explanationsMax} of {_explanations.Length}".TrimStart(
                        ';',
                        ' '
                    ),
            };
    }

    /// <summary>Returns the words for what a repeat without a fault has shown, or null.</summary>
    private static string? TestedRole(RunResult run, FaultOutcome fault) =>
        run.Expectations.Any(check =>
            check.Blame?.Needs.Any(set => set.Contains(fault.Id, StringComparer.Ordinal)) == true
        )
            ? "a failed check needs "
        : run.Expectations.Any(check => check.Blame?.Contributor == fault.Id)
            ? "the extent of the failure depends on "
        : null;

    private static bool IsInReshardingTable(RunResult run, FaultOutcome fault) =>
        run.Reshardings.Count > 0
        && fault.Activations.Count > 0
        && fault.Kind.EndsWith("-shard", StringComparison.Ordinal);

    private static Details? WaterfallOf(Explanation explanation, bool isMain) =>
        explanation.Chain is { } chain ? Waterfall.Of(chain, isMain) : null;

    /// <summary>Joins lines, and names a component once if consecutive lines start with it.</summary>
    private static string Join(string[] lines) =>
        string.Join(
            "; ",
            lines.Select(
                (line, index) =>
                    index > 0
                    && line.Split(": ", 2) is [var subject, var rest]
                    && lines[index - 1].StartsWith($"{subject}: ", StringComparison.Ordinal)
                        ? rest.TrimEnd('.')
                        : line.TrimEnd('.')
            )
        );

    private IEnumerable<Block> BlocksOfFirst(int count, int fullCount)
    {
        HashSet<string> known = [];
        foreach ((int rank, Explanation one) in _explanations.Take(count).Index())
        {
            string[] similar = DescribeSimilar(one, count);
            string[] reasons =
            [
                .. one
                    .Reasons.Where(reason => !known.Contains(reason))
                    .Take(rank < fullCount ? int.MaxValue : ReasonsMax),
            ];
            known.UnionWith(one.Chain is null ? [] : reasons);
            Explanation shown =
                rank < fullCount
                    ? one with
                    {
                        Details = [.. one.Details, .. similar],
                    }
                    : one with
                    {
                        Heading = Join([one.Summary, .. reasons, .. similar]),
                        Details = [],
                    };
            foreach (Block block in BlocksOf(shown, WaterfallOf(one, isMain: false)))
            {
                yield return block;
            }
        }
    }

    private Block[] BlocksOf(Explanation explanation, Details? waterfall)
    {
        string heading =
            (
                explanation.Designs.Count == _report.Designs.Count
                    ? ""
                    : $"[{Design.Names(explanation.Designs)}] "
            ) + explanation.Heading;
        return explanation.Details.Count == 0
            ? [new Paragraph(heading)]
            :
            [
                new Paragraph(heading, Tone.Strong) { In = Formats.Terminal },
                new Details(heading, [BulletList.Of(explanation.Details), waterfall, LinkTo(explanation)])
                {
                    IsOpen = true,
                },
            ];
    }

    /// <summary>Returns a link to the player, at the end of the explanation's example.</summary>
    private Figure? LinkTo(Explanation explanation) =>
        explanation switch
        {
            { Chain: { Causes: [var cause, ..] } chain } => MomentLink.To(
                _report,
                chain.Run,
                cause.Example is [var request, ..] ? request.End : cause.First
            ),
            { Views: [var view, ..] } => MomentLink.To(
                _report,
                view.Run,
                view.Outcome.Examples.Max(one => one.Completed)
            ),
            { Mechanisms: [var (design, mechanism), ..] }
                when design.Runs.FirstOrDefault(run => run.Mechanisms.Contains(mechanism)) is { } run =>
                MomentLink.To(_report, run, mechanism.Example.Start),
            _ => null,
        };

    /// <summary>Returns a line on the omitted designs that have the same mechanism, if there are any.</summary>
    private string[] DescribeSimilar(Explanation shown, int shownCount)
    {
        Explanation[] alike = [.. _explanations.Take(shownCount).Where(one => one.Cause == shown.Cause)];
        Design[] others =
        [
            .. _explanations
                .Where(one =>
                    one.Cause == shown.Cause && (one.Views.Count > 0 || one.Origin == nameof(Symptom.Metrics))
                )
                .SelectMany(one => one.Designs)
                .Except(alike.SelectMany(one => one.Designs)),
        ];
        return others.Length == 0 || shown != alike[0] ? [] : [$"likewise in {Design.Names(others)}"];
    }

    private Section SectionOf(IEnumerable<Block> blocks) =>
        new("Causes", [.. blocks])
        {
            Subtitle = _report.Designs.Any(design => design.Runs.Count > 1) ? "for one seed" : "",
        };
}
