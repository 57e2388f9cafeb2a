using System.Diagnostics;
using System.Globalization;
using Simulation.Campaigns.Tests;
using Simulation.Real.Targets;
using Simulation.Testing;
using static Simulation.Tests.Applications.ServerScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Compares the anomalies of one program on an ordinary PostgreSQL server and in the simulation.</summary>
[Collection(Collection)]
public sealed class SqlRaceTests
{
    private const int SeedsMax = 20;
    private const int ShownRacesMin = 12;
    private const int PlainAttemptsMax = 5;

    private static readonly Form[] Forms =
    [
        .. File.ReadAllText(Repository.PathOf("tests", "data", "server-disk", "sql-races.txt"))
            .ReplaceLineEndings("\n")
            .Split("\n\n", StringSplitOptions.TrimEntries)
            .Skip(1)
            .SelectMany(ParsePattern),
    ];

    /// <summary>The rarest races depend on the machine, so this test does not require all of them.</summary>
    [SlowFact]
    [Outside]
    public void An_ordinary_server_shows_the_races_and_passes_the_corrected_forms()
    {
        using var server = PostgresServer.Create(FreePort.Find());

        List<Form> failed = FindFailures(PlainAttemptsMax, (forms, _) => RunPlain(server, forms));

        Assert.DoesNotContain(failed, form => !form.IsRacy);
        Assert.InRange(failed.Count, ShownRacesMin, Forms.Length / 2);
    }

    [SlowTheory]
    [InlineData("postgres", "on")]
    [InlineData("postgres", "off")]
    public void The_simulation_finds_every_race_and_passes_the_corrected_forms(string server, string syncs)
    {
        string keys = $"{KeysOf(server)}, settings: {{synchronous_commit: '{syncs}'}}";

        List<Form> failed = FindFailures(SeedsMax, (forms, seed) => Simulate(keys, forms, seed));

        Assert.Empty(Forms.Where(form => form.IsRacy != failed.Contains(form)).Select(form => form.Name));
    }

    private static Form[] ParsePattern(string text)
    {
        string[] lines = [.. text.Split('\n').Select(line => line.Split(": ", 2)[^1])];
        return
        [
            new(lines[0], IsRacy: true, [lines[1], lines[2], lines[4]]),
            new(lines[0] + ", corrected", IsRacy: false, [lines[1], lines[3], lines[4]]),
        ];
    }

    /// <summary>Repeats each form until it shows an anomaly, and returns the forms that did.</summary>
    private static List<Form> FindFailures(int attempts, Func<string[], int, string[]> run)
    {
        List<Form> failed = [];
        for (int attempt = 1; attempt <= attempts; attempt++)
        {
            Form[] open = [.. Forms.Except(failed)];
            string[] lines = run([.. open.SelectMany(form => form.Arguments)], attempt);
            Assert.True(open.Length == lines.Length, string.Join('\n', lines));
            foreach ((Form form, string line) in open.Zip(lines))
            {
                int[] counts =
                [
                    .. line.Split(' ').Select(one => int.Parse(one, CultureInfo.InvariantCulture)),
                ];
                Assert.True(counts[1] >= 10, $"'{form.Name}' has only {counts[1]} successful requests");
                if (counts[0] != 0)
                {
                    failed.Add(form);
                    TestContext.Current.TestOutputHelper?.WriteLine(
                        $"{form.Name}: {counts[0]} anomalies in {counts[1]} requests of attempt {attempt}"
                    );
                }
            }
        }

        return failed;
    }

    /// <summary>The clients are idle for most of the time, which makes races rarer than on the plain server.</summary>
    private static string[] Simulate(string keys, string[] forms, int seed) =>
        LogOf(
            Run(
                Script(keys, "", ["15", "10", .. forms])
                    .MustReplace("[script,", "[races,")
                    .MustReplace("seed: 2", $"seed: {seed}")
            )
        );

    private static string[] RunPlain(PostgresServer server, string[] forms)
    {
        string[] arguments =
        [
            ApplicationScenarios.App,
            "races",
            server.ConnectionString,
            "50",
            "0",
            .. forms,
        ];
        using Process program = Process.Start(
            new ProcessStartInfo("dotnet", arguments)
            {
                UseShellExecute = false,
                RedirectStandardOutput = true,
            }
        )!;
        string output = program.StandardOutput.ReadToEnd();
        program.WaitForExit();
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private sealed record Form(string Name, bool IsRacy, string[] Arguments);
}
