using Simulation.Catalogue;
using Simulation.Components;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Reference;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Tests.Reports;

namespace Simulation.Tests.Cli;

/// <summary>A fake laboratory with canned runs, for testing commands without simulating.</summary>
internal sealed class SampleLaboratory : ILaboratory
{
    /// <summary>The exception to throw during a run, or null for none.</summary>
    public Exception? Defect { get; init; }

    /// <summary>The number of runs started.</summary>
    public int RunCount { get; private set; }

    /// <summary>The sources passed to <see cref="Load"/>.</summary>
    public List<ScenarioSource> Sources { get; } = [];

    public KindCatalog Kinds => LabCatalog.Kinds;

    public IReadOnlyList<CatalogueEntry> Entries { get; } =
    [
        new CatalogueEntry(
            "faults",
            "partition",
            "Cuts the network in two.",
            "  groups  Who is on which side.\n"
        ),
        new CatalogueEntry("models", "linearizable", "One instant each."),
    ];

    public string Schema => "{}";

    public IReadOnlyList<ReferencePage> Reference { get; } =
    [new ReferencePage("README.md", "Reference", "What there is.", "Nothing.\n")];

    public ILaboratory With(IReadOnlyList<string> extensions) => this;

    public LoadedScenario Load(ScenarioSource source)
    {
        Sources.Add(source);
        string text = source.Text ?? File.ReadAllText(source.Path);
        if (text.Contains("broken", StringComparison.Ordinal))
        {
            return new LoadedScenario("", [], 2, isForGitHub =>
                isForGitHub ? "::error::two\n" : "two problems\n"
            );
        }

        ulong[] seeds = source.Seed is { } seed ? [seed] : [42, 43];
        string level = text.Trim();
        return new LoadedScenario(
            "consistency-under-partition",
            [.. seeds.Select(one => Run(level, one))],
            0,
            _ => ""
        );
    }

    private PlannedRun Run(string level, ulong seed) =>
        new($"{level}, seed {seed}", seed, "seed: " + seed + "\n", options =>
        {
            RunCount++;
            options.Progress?.Invoke(0.5);
            options.Sink?.Write(SimTime.Zero + 3.Seconds, TraceKind.Sent, "n1", "n2", "Write key-17");
            options.Sink?.Write(SimTime.Zero + 4.Seconds, TraceKind.Sent, "n1", "n3", "Write key-1");
            options.NodeState?.Invoke("n1", "leader of term 3");
            foreach (SimTime stop in options.Looks)
            {
                options.StateAt?.Invoke(stop, "n1", stop.Nanoseconds < 4_000_000_000 ? "leader" : "follower");
            }

            if (Defect is not null)
            {
                throw Defect;
            }

            return options.IsCancelled?.Invoke() == true ? null : SampleRuns.Run(level, seed);
        });
}
