using Simulation.KnownAnswers.Monitoring;
using Simulation.Real;
using Simulation.Real.Adapters;
using Simulation.Real.Guarding;
using Simulation.Real.Targets;

namespace Simulation.Cli.Validation;

/// <summary>Compares PromQL results and alert timing with promtool, on one seeded random trial per run.</summary>
internal sealed class PrometheusCheck : ISoftwareCheck
{
    private const string Program = "promtool";

    private readonly List<(PromqlTrial Trial, PromqlResult[] Results, PromqlResult[] Control)> _runs = [];

    public string Name => "real-prometheus";

    public string Question =>
        "Prometheus: do random PromQL queries and alerting rules give the same results?";

    public IEnumerable<SoftwareRow> SimulatedRows => [];

    public string? FindMissingSoftware() =>
        ServerProgram.FindOnPath(Program) is null
            ? $"'{Program}' is not on PATH: install Prometheus (on Debian: apt-get install prometheus)"
            : null;

    public void Simulate(int runCount, Func<bool> isCancelled)
    {
        const int Delay = PromqlTrial.IntervalSeconds;
        for (int seed = 1; seed <= runCount && !isCancelled(); seed++)
        {
            var trial = new PromqlTrial((ulong)seed);
            _runs.Add(
                (
                    trial,
                    [.. trial.EvaluateQueries(), .. trial.EvaluateAlerts()],
                    [.. trial.EvaluateQueries(Delay), .. trial.EvaluateAlerts(Delay)]
                )
            );
        }
    }

    public async Task<(IReadOnlyList<SoftwareRow> Rows, string Software)> Compare(
        int runCount,
        RealWishes options
    )
    {
        List<Comparison> queries = [];
        List<Comparison> alerts = [];
        foreach (
            (int run, (PromqlTrial trial, PromqlResult[] results, PromqlResult[] control)) in _runs.Index()
        )
        {
            options.CalledOff.ThrowIfCancellationRequested();
            foreach ((int index, PromqlResult real) in (await RunPromtool(trial, results.Length)).Index())
            {
                bool isQuery = index < trial.Queries.Count;
                string subject = isQuery
                    ? trial.Queries[index].Text
                    : $"evaluation {index - trial.Queries.Count}";
                (isQuery ? queries : alerts).Add(
                    new(
                        $"seed {run + 1}, {subject}",
                        results[index].Matches(real),
                        control[index].Matches(real)
                    )
                );
            }
        }

        string version = await ExternalCommand.Run(Name, [Program, "--version"], returnsAllOutput: true);
        return (
            [
                CreateRow(queries, "queries with promtool's result", "evaluated one scrape later"),
                CreateRow(
                    alerts,
                    "evaluations with promtool's firing alerts",
                    "'for' is one evaluation longer"
                ),
            ],
            $"Prometheus {version.Split(' ').ElementAtOrDefault(2)}"
        );
    }

    private async Task<PromqlResult[]> RunPromtool(PromqlTrial trial, int resultCount)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("simlab-promtool-");
        try
        {
            PromtoolFiles.Write(trial, folder.FullName);
            string output = await ExternalCommand.Run(
                Name,
                [Program, "test", "rules", PromtoolFiles.TestFile],
                folder: folder.FullName,
                returnsAllOutput: true
            );
            PromqlResult[] results = PromtoolFiles.ParseOutput(output);
            return results.Length == resultCount
                ? results
                : throw new RealSystemException(
                    Name,
                    $"{Program} gave {results.Length} of {resultCount} results: {string.Concat(output.Take(500))}"
                );
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Counts over all runs, so that a median cannot hide a single difference.</summary>
    private SoftwareRow CreateRow(List<Comparison> all, string what, string control) =>
        new(
            new SoftwareMeasurement(Name, what, control),
            all.Find(one => !one.IsEqual) is { } first ? $"first difference at {first.Subject}" : "",
            Spread.Of([all.Count(one => one.IsEqual)]),
            Spread.Of([all.Count]),
            Spread.Of([all.Count(one => one.IsControlEqual)])
        );

    private sealed record Comparison(string Subject, bool IsEqual, bool IsControlEqual);
}
