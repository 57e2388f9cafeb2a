using System.Globalization;
using System.Text;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Files;
using Simulation.Reports.Json;

namespace Simulation.Reports.Exporters;

/// <summary>Formats comparisons as Markdown, CSV and JSON.</summary>
internal static class ComparisonTexts
{
    /// <summary>
    /// Returns CSV with one row per comparison, metric and design. Values are nanoseconds, counts or
    /// fractions.
    /// </summary>
    public static string Csv(IReadOnlyList<Comparison> comparisons)
    {
        StringBuilder text = new(
            "comparison,workload,measure,design,samples,mean,low,high,change,superiority,probability,told,reason\n"
        );
        foreach (Comparison comparison in comparisons)
        {
            foreach (ComparedMeasure measure in comparison.Measures)
            {
                foreach (ComparedValue value in measure.Values)
                {
                    string[] cells =
                    [
                        CsvText.Cell(comparison.Title),
                        CsvText.Cell(measure.Workload),
                        CsvText.Cell(measure.Measure.Name),
                        CsvText.Cell(value.Design),
                        value.Values.Count.ToString(CultureInfo.InvariantCulture),
                        FormatNumber(value.Mean),
                        FormatNumber(value.Interval?.Low),
                        FormatNumber(value.Interval?.High),
                        FormatNumber(value.Contrast?.Change),
                        FormatNumber(value.Contrast?.Superiority),
                        FormatNumber(value.Contrast?.Probability),
                        value.Contrast is null ? "" : ComparisonText.Word(value.Contrast.Told),
                        CsvText.Cell(value.Reason ?? ""),
                    ];
                    text.AppendJoin(',', cells).Append('\n');
                }
            }
        }

        return text.ToString();
    }

    /// <summary>Returns one JSON document with all comparisons.</summary>
    public static string Json(IReadOnlyList<Comparison> comparisons, OverviewTable? overview = null) =>
        JsonText.Write(
            new JsonMap()
                .With("comparisons", RunJson.ToJsonList(comparisons, Of))
                .With("format", "simlab-comparison-1")
                .WithOnly(overview is not null, "overview", overview?.ToJson())
        );

    private static JsonMap Of(Comparison comparison) =>
        new JsonMap()
            .With("baseline", comparison.Baseline)
            .With("conditions", comparison.Conditions.Sentences)
            .With("differences", RunJson.ToJsonList(comparison.Differences, Of))
            .With("expectations", RunJson.ToJsonList(comparison.Expectations, Of))
            .With("faults", RunJson.ToJsonList(comparison.Faults, Of))
            .With("measures", RunJson.ToJsonList(comparison.Measures, Of))
            .With("same_conditions", comparison.Conditions.IsSame)
            .With("seeds", comparison.Seeds.Select(seed => (object?)seed))
            .With("title", comparison.Title)
            .With("warnings", ComparisonText.Warnings(comparison));

    private static JsonMap Of(DesignDifference difference)
    {
        static JsonMap Change(string name, object? before, object? after) =>
            new JsonMap().With("baseline", before).With("name", name).With("value", after);
        return new JsonMap()
            .With("command", difference.Command)
            .With("design", difference.Design)
            .With(
                "failures",
                difference.Failures.Select(one => Change(one.Cause, one.Before, one.After)).ToList()
            )
            .With(
                "settings",
                difference.Settings?.Select(one => Change(one.Path, one.Before, one.After)).ToList()
            )
            .With(
                "written_settings",
                difference.WrittenSettings?.Select(one => Change(one.Path, one.Before, one.After)).ToList()
            );
    }

    private static JsonMap Of(ComparedExpectation expectation) =>
        new JsonMap()
            .With("design", expectation.Design)
            .With("failed", expectation.Failed)
            .With("judgement", RunJson.Word(expectation.Judgement))
            .With("runs", expectation.Runs)
            .With("severity", expectation.IsWarning ? "warn" : "error")
            .With("that", expectation.Text)
            .With("unknown", expectation.Unknown);

    private static JsonMap Of(FaultTouch fault) =>
        new JsonMap()
            .With(
                "designs",
                RunJson.ToJsonList(fault.Designs, touch =>
                    new JsonMap()
                        .With("design", touch.Design)
                        .With("effect", touch.Effect)
                        .With("runs", touch.Runs)
                        .With("touched", touch.Touched)
                )
            )
            .With("fault", fault.Fault);

    private static JsonMap Of(ComparedMeasure measure) =>
        new JsonMap()
            .With("designs", RunJson.ToJsonList(measure.Values, Of))
            .With("measure", measure.Measure.Name)
            .With("workload", measure.Workload);

    private static JsonMap Of(ComparedValue value) =>
        new JsonMap()
            .With("change", value.Contrast?.Change)
            .With("design", value.Design)
            .With("high", value.Interval?.High)
            .With("low", value.Interval?.Low)
            .With("mean", value.Mean)
            .With("paired_probability", value.Contrast?.PairedProbability)
            .With("probability", value.Contrast?.Probability)
            .With("reason", value.Reason)
            .With("superiority", value.Contrast?.Superiority)
            .With("told", value.Contrast is { } contrast ? ComparisonText.Word(contrast.Told) : null)
            .With("values", value.Values.Select(one => (object?)one));

    private static string FormatNumber(double? value) => value is { } known ? Figures.Number(known) : "";
}
