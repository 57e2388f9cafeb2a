using Simulation.Tests.Cli;
using Simulation.Tests.Composition.Laws;

namespace Simulation.Tests.Composition;

/// <summary>Writes all files of generated scenarios with log lines, colliding names and unusual names.</summary>
[Landing]
public sealed class OddNameReportTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-names-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowFact]
    public void Every_section_of_the_report_is_written() =>
        Assert.All(
            Enumerable
                .Range(1, 200)
                .Select(seed => (Seed: seed, Text: Generate(seed)))
                .Where(one => one.Text is not null)
                .Take(TestScale.Members(40)),
            one =>
            {
                string file = Path.Combine(_folder, $"{one.Seed}.yaml");
                File.WriteAllText(file, one.Text);

                (int exit, _, string error) = InProcessCli.Run(
                    "",
                    "run",
                    file,
                    "--out",
                    _folder,
                    "--verbose"
                );

                Assert.True(exit is 0 or 1 or 2, $"exit {exit}: {error}\n{one.Text}");
                string page = Path.Combine(_folder, $"architecture-{one.Seed}", "latest", "report.html");
                Assert.Contains("id=\"space-time\"", File.ReadAllText(page), StringComparison.Ordinal);
            }
        );

    /// <summary>Returns null if the scenario needs a worker process.</summary>
    private static string? Generate(int seed)
    {
        bool isScripted = seed % 2 == 0;
        RandomArchitecture architecture = (
            isScripted ? RandomArchitecture.GenerateWithScript(seed) : RandomArchitecture.Generate(seed)
        ) with
        {
            Seed = seed,
        };
        string text =
            architecture.Healthy + "\nfaults: [{id: die, at: 8s, for: 2s, inject: crash, nodes: [a1, b1]}]\n";

        // A script calls components by their names.
        return LawDesign.TryLoad(text) is null
            ? null
            : OddNames.Apply(text, LawDesign.ChoicesOf(seed), isScripted ? [] : architecture.Graph.Names);
    }
}
