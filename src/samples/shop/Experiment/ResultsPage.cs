namespace Shop.Experiment;

/// <summary>Writes the comparisons as Markdown.</summary>
internal static class ResultsPage
{
    public const string Introduction = """
        <!-- Written by .ci/run update-import-validation. -->
        # Imported models compared with real applications

        Each `model` column has the prediction for the real value on its left. The facts state the true pool sizes,
        queue limits, timeouts, retries and optional calls. A model from traces alone uses the default of each
        assumption; `simlab survey` also runs the alternatives, and shows a range.

        With facts, the target for response times is p50 within 15% and p99 within 30% in 85% of the rows. They are
        those of successful requests, and are compared if each side has 30. A short real run has sampling error: an
        error rate of 40% in 300 requests has a standard error of 2.8 points, and their p99 rests on three requests.
        `OFF` means that an error rate with a killed service misses its target by over four standard errors. With
        facts, that fails the command.

        """;

    public static string Method(Sample sample, string traces, int seconds, IReadOnlyList<Measurement> runs)
    {
        double rate = sample.Entries.Sum(entry => entry.Rate);
        double[] lateness = [.. runs.Select(run => run.LatenessMs).Order()];
        int busy = runs.Count(run => run.WasBusy);
        (int points, string rows) = sample.ErrorTarget;
        return $"""

            ## {sample.Title}

            simlab imported {traces} of the [{sample.Name} sample](../../src/samples/{sample.Name}/README.md) at
            {rate} requests/s, and predicted each condition. The application ran each condition once, for {seconds} s,
            on {Environment.ProcessorCount} cores. The load generator's timers were
            {lateness[0]:0} to {lateness[
                ^1
            ]:0} ms late at p99, and the machine was too busy in {busy} of {runs.Count}
            runs. With facts, the target is an error rate within {points} points in {rows}.

            """;
    }

    public static string Tables(
        IReadOnlyList<Comparison> withFacts,
        IReadOnlyList<Comparison> withoutFacts,
        Comparison control
    ) =>
        $"""

            ### With facts

            {Table(withFacts)}

            ### From traces alone

            {Table(withoutFacts)}

            ### Negative control

            With the false fact that `{control.Condition.Killed}` is required, the model predicts
            {control.Predicted.ErrorPercent:0.#}% errors for `{control.Entry}` in `{control.Condition.Name}`.
            The real rate is {control.Real.ErrorPercent:0.#}%, so the verdict is `{control.Verdict}`.

            """;

    private static string Table(IReadOnlyList<Comparison> rows) =>
        $"""
            The error rate meets its target in {rows.Count(row =>
                row.MeetsErrorTarget
            )} of {rows.Count} rows, and both
            response times in {rows.Count(row => row.MeetsLatencyTarget)} of {rows.Count(row =>
                row.HasLatency
            )}.

            | condition | endpoint | requests | errors % | model | p50 ms | model | p99 ms | model | verdict |
            |---|---|--:|--:|--:|--:|--:|--:|--:|---|
            {string.Join('\n', rows.Select(Row))}
            """;

    private static string Row(Comparison row) =>
        $"| {row.Condition.Name} | {row.Entry} | {row.Real.Count} "
        + $"| {row.Real.ErrorPercent:0.0} | {row.Predicted.ErrorPercent:0.0} "
        + $"| {Time(row.Real.P50Ms)} | {Time(row.Predicted.P50Ms)} "
        + $"| {Time(row.Real.P99Ms)} | {Time(row.Predicted.P99Ms)} | {row.Verdict} |";

    private static string Time(double? milliseconds) => milliseconds is null ? "-" : $"{milliseconds:0}";
}
