using System.Globalization;
using System.IO.Compression;
using Simulation.Cli.Commands;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Validation;
using Simulation.KnownAnswers.Monitoring;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>
/// Judges today's models by the rules of <c>validate-real</c>, without any server. The real values are those that
/// the command published in <c>results/validation/real-software.md</c>.
/// </summary>
[Landing]
public sealed class RecordedSoftwareTests
{
    /// <summary>The table only counts the matches of this comparison, so a file has its answers.</summary>
    private const string Prometheus = "real-prometheus";

    private static readonly RecordedRow[] Recorded =
    [
        .. from line in File.ReadLines(Repository.PathOf("results", "validation", "real-software.md"))
        let cells = line.Trim('|').Split('|', StringSplitOptions.TrimEntries)
        where cells.Length == 8 && cells[0].StartsWith("real-", StringComparison.Ordinal)
        select new RecordedRow(cells[0].Split(',')[0], $"{cells[0]}: {cells[1]}", cells[2], cells[7]),
    ];

    public static TheoryData<string> Scenarios =>
        [.. Recorded.Select(row => row.Scenario).Except([Prometheus])];

    [Fact]
    public void Every_comparison_has_recorded_values()
    {
        using var shell = Shell.OfProcess();
        ISoftwareCheck[] checks = ValidateRealCommand.CreateChecks(shell, Laboratory.Create());

        Assert.Equal(
            SoftwareFigures.Scenarios.Concat(checks.Select(check => check.Name)),
            Recorded.Select(row => row.Scenario).Distinct()
        );
    }

    [SlowTheory]
    [MemberData(nameof(Scenarios))]
    public void The_model_matches_the_real_values_and_its_controls_do_not(string scenario)
    {
        RecordedRow[] recorded = [.. Recorded.Where(row => row.Scenario == scenario)];

        SoftwareRow[] rows = Simulate(scenario);

        Assert.Equal(recorded.Select(row => row.Label), rows.Select(row => row.Label));
        Assert.All(recorded.Zip(rows, (real, row) => real.AddTo(row)), row =>
            Assert.True(
                row.IsMet,
                $"{row.Label}: real {row.Real}, simulated {row.Simulated}, control {row.Control}: {row.Verdict}"
            )
        );
    }

    /// <summary>
    /// The file is the output of <c>promtool test rules</c> 2.42.0 for the files that <see cref="PromtoolFiles"/>
    /// writes for seed 1.
    /// </summary>
    [Fact]
    public void Queries_and_alerts_have_the_results_of_Prometheus()
    {
        using FileStream file = File.OpenRead(Repository.PathOf("tests", "data", "promtool-seed-1.txt.gz"));
        using StreamReader output = new(new GZipStream(file, CompressionMode.Decompress));
        PromqlResult[] real = PromtoolFiles.ParseOutput(output.ReadToEnd());
        PromqlTrial trial = new(seed: 1);

        PromqlResult[] results = [.. trial.EvaluateQueries(), .. trial.EvaluateAlerts()];

        Assert.Equal(real, results, (expected, actual) => actual.Matches(expected));
    }

    private static SoftwareRow[] Simulate(string scenario)
    {
        if (SoftwareFigures.Scenarios.Contains(scenario))
        {
            SoftwarePlan plan = new(Laboratory.Create(), scenario, runCount: 1);
            plan.Simulate(() => false);
            return [.. plan.SimulatedRows];
        }

        using var shell = Shell.OfProcess();
        ISoftwareCheck check = ValidateRealCommand
            .CreateChecks(shell, Laboratory.Create())
            .Single(one => one.Name == scenario);
        check.Simulate(runCount: 1, () => false);
        return [.. check.SimulatedRows];
    }

    private sealed record RecordedRow(string Scenario, string Label, string Real, string Control)
    {
        public SoftwareRow AddTo(SoftwareRow row) =>
            row with
            {
                Real = MedianOf(Real),
                Control = row.Figure.IsControlReal ? MedianOf(Control) : row.Control,
            };

        private static Spread MedianOf(string cell) =>
            Spread.Of([double.Parse(cell.Split(' ')[0], CultureInfo.InvariantCulture)]);
    }
}
