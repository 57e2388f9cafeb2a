using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Comparisons;

/// <summary>Describes which expectations each design of a comparison passes.</summary>
internal static class ComparisonVerdicts
{
    private const int TextWidthMin = 24;
    private const int NamesMax = 4;

    /// <summary>Returns a sentence on the designs and a table, whose first rows are those that did not pass.</summary>
    public static Block Of(Comparison comparison)
    {
        IGrouping<string, ComparedExpectation>[] rows =
        [
            .. comparison
                .Expectations.GroupBy(one => one.Text, StringComparer.Ordinal)
                .OrderBy(row => row.All(one => one.Judgement == Judgement.Held)),
        ];
        return new BlockGroup([
            Sentence(comparison.Expectations) is { Length: > 0 } sentence ? new Conclusion(sentence) : null,
            new ReportTable([
                Column.Text("expectation", rows, row => Cell.Code(row.Key)) with
                {
                    WrapWidth = TextWidthMin,
                },
                .. comparison.Designs.Select(design =>
                    Column.Text(design.Label, rows, row =>
                        CellOf(row.FirstOrDefault(one => one.Design == design.Label))
                    )
                ),
            ]),
        ]);
    }

    /// <summary>Groups the designs by their worst verdict. A warning is no verdict.</summary>
    private static string Sentence(IEnumerable<ComparedExpectation> expectations)
    {
        ILookup<Judgement, string> designs = expectations
            .Where(one => !one.IsWarning)
            .GroupBy(one => one.Design, one => one.Judgement, StringComparer.Ordinal)
            .ToLookup(
                design =>
                    design.Contains(Judgement.Failed) ? Judgement.Failed
                    : design.Contains(Judgement.Unknown) ? Judgement.Unknown
                    : Judgement.Held,
                design => design.Key
            );
        (Judgement Verdict, string Words)[] groups =
        [
            (Judgement.Failed, "An expectation failed in"),
            (Judgement.Unknown, "An expectation is unknown in"),
            (Judgement.Held, "The expectations passed in"),
        ];
        return string.Join(
            ' ',
            from one in groups
            where designs.Contains(one.Verdict)
            select $"{one.Words} {Prose.List(designs[one.Verdict], NamesMax)}."
        );
    }

    private static Cell CellOf(ComparedExpectation? expectation)
    {
        string In(int count) => $"in {count} of {Figures.Some(expectation!.Runs, "seed")}";
        return expectation switch
        {
            null => new(Figures.Nothing, Tone.Quiet),
            { Failed: > 0, IsWarning: true } => new($"warning {In(expectation.Failed)}", Tone.Doubtful),
            { Failed: > 0 } => new($"failed {In(expectation.Failed)}", Tone.Bad),
            { Unknown: > 0 } => new($"unknown {In(expectation.Unknown)}", Tone.Doubtful),
            _ => new("passed", Tone.Good),
        };
    }
}
