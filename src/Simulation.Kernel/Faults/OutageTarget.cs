using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;

namespace Simulation.Kernel.Faults;

/// <summary>The options that select the nodes that go down in a zone, region or cloud outage.</summary>
internal abstract record OutageTarget : NodeTarget
{
    [Option("The percentage of the matching nodes that go down.", Min = "0%", Max = "100%")]
    public Ratio Partial { get; init; } = Ratio.One;

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Validate()
    {
        if (Mode != TargetMode.All)
        {
            yield return (
                "mode",
                "'mode' does not apply to an outage; use 'partial' to set the percentage of nodes"
            );
        }

        foreach ((string Key, string Message) problem in base.Validate())
        {
            yield return problem;
        }
    }

    /// <summary>Creates a fault that keeps the selected nodes down until it ends.</summary>
    internal Crash CreateCrash() =>
        new(
            this with
            {
                Mode = Partial == Ratio.One ? TargetMode.All : TargetMode.FixedPercent,
                Percent = Partial,
            },
            new CrashBehavior(null, LosesUnsynced: true, "node down", "nodes down") { IsOutage = true }
        );
}
