using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Variations;
using Simulation.Reports;
using Simulation.Reports.Variations;

namespace Simulation.Cli.Serving;

/// <summary>Runs the search of <c>simlab vary</c> for the page. <c>requests.js</c> describes the result.</summary>
internal static class WhatIfSearch
{
    /// <summary>Ends the search with its partial results before the server would end the worker.</summary>
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(100);

    /// <summary>Returns the result as JSON.</summary>
    /// <param name="text">A valid scenario with one run.</param>
    public static string Run(
        ILaboratory laboratory,
        string text,
        Action<int> onProgress,
        Func<bool> isCancelled
    )
    {
        using CancellationTokenSource interrupt = new();
        StopRule stop = new(interrupt.Token) { TimeLimit = TimeLimit };
        int reported = 0;
        void Report(BatchProgress progress)
        {
            if (isCancelled())
            {
                interrupt.Cancel();
            }

            // The total is only that of the first run until the search has estimated its length.
            double ofRuns = progress is { Label: not null, Total: > 1 }
                ? (double)progress.Done / progress.Total
                : 0;
            int percent = (int)Math.Min(99, 100 * Math.Max(ofRuns, stop.Elapsed / TimeLimit));
            if (percent > reported)
            {
                reported = percent;
                onProgress(percent);
            }
        }

        BatchRunner runner = new(stop)
        {
            Jobs = BatchRunner.DefaultJobs,
            Progress = new DirectProgress(Report),
        };
        ScenarioSource source = WhatIfScenario.SourceOf(text);
        VariationReport report = new Variation(laboratory, source, runner).Run(laboratory.Load(source));
        VariedDesign design = report.Designs[0];
        return JsonText.Line(
            new JsonMap()
                .With("passesWith", design.PassesWith.Select(ToJson))
                .With("conflicts", design.PassesWithout.Select(one => one.Sentence))
                .With("dependsOn", design.DependsOn.Select(ToJson))
                .With("changesTried", design.Tried + design.LayoutsTried)
                .With("defaultsTried", design.DefaultsTried)
                .With("otherVerdicts", design.DissentingSeeds.Select(seed => $"{seed}"))
                .With("isComplete", report.StopReason is null && !design.ReachedRunLimit)
        );
    }

    private static JsonMap ToJson(PassingChange change) =>
        new JsonMap()
            .With(
                "changes",
                change.Changes.Select(one => new JsonMap().With("path", one.Path).With("value", one.Value))
            )
            .With("description", change.Description)
            .With("caveats", change.Caveats.Select(one => Prose.Sentence(one.Text)))
            .With("prices", change.Prices.Select(one => $"{one.Label} {one.Before} \u2192 {one.After}"));

    private static JsonMap ToJson(Dependency dependency)
    {
        IEnumerable<string> verdicts = dependency.Points.Select(point =>
            point?.Exit switch
            {
                null => Figures.Nothing,
                ExitCode.Held => "pass",
                ExitCode.Failed => "fail",
                _ => "unknown",
            }
        );
        IEnumerable<IEnumerable<string>> rows = dependency.Metrics.Select(metric =>
            metric.Values.Select(metric.Format).Prepend(metric.Name)
        );
        return new JsonMap()
            .With("path", dependency.Path)
            .With("values", dependency.Points.Select(point => point?.Value))
            .With("rows", dependency.ChangesVerdict ? rows.Prepend(verdicts.Prepend("verdict")) : rows);
    }

    /// <summary>Reports on the calling thread, because a simulation can take over the thread pool.</summary>
    private sealed class DirectProgress(Action<BatchProgress> report) : IProgress<BatchProgress>
    {
        public void Report(BatchProgress value) => report(value);
    }
}
