using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Scenarios.Loading;

namespace Simulation.Cli.Flags;

/// <summary>The flags that add or refuse user code, for every command that loads a scenario or a stored run.</summary>
internal sealed class ExtensionFlags
{
    public Option<string[]> Extensions { get; } = CommonOptions.ExtensionOption();

    public Option<bool> NoExtensions { get; } =
        CommonOptions.Flag(
            "--no-extensions",
            "Refuse a scenario that names an assembly, under 'extensions' or any 'assembly' key, or that has "
                + "its own script."
        );

    /// <summary>The flags, in help order.</summary>
    public Option[] All => [Extensions, NoExtensions];

    /// <summary>Returns the source of a scenario, with the user code that it may load.</summary>
    public ScenarioSource SourceOf(ParseResult parsed, string path) =>
        new()
        {
            Path = path,
            Extensions = parsed.GetValue(Extensions)!,
            ExtensionsRefused = parsed.GetValue(NoExtensions) ? ExtensionBinder.RefusedUnasked : null,
        };
}
