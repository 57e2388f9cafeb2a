using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Stored;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>The options of every command that may simulate a stored run again.</summary>
/// <param name="extensions">The command's flags for user code, or null to create them.</param>
internal sealed class RepeatOptions(ExtensionFlags? extensions = null)
{
    public ExtensionFlags UserCode { get; } = extensions ?? new();

    public Option<string[]> Code { get; } =
        new("--code")
        {
            Description =
                "Load a stored run's extensions and applications from this project or build folder. Can be repeated. "
                + "Default: their stored paths, or the same place in a project that has moved.",
            HelpName = "DIR",
            DefaultValueFactory = _ => [],
        };

    public Option<bool> AllowChanged { get; } =
        CommonOptions.Flag(
            StoredOrigin.AllowOption,
            "If a stored run must be simulated again and the result differs, use the new run in its place."
        );

    /// <summary>The options, in help order.</summary>
    public Option[] All => [.. UserCode.All, Code, AllowChanged];

    /// <summary>Returns the source of the scenario in a run's folder.</summary>
    /// <exception cref="CommandFailure">The scenario or a folder of <c>--code</c> does not exist.</exception>
    public ScenarioSource SourceIn(string folder, ParseResult parsed)
    {
        if (Array.Find(parsed.GetValue(Code)!, code => !Directory.Exists(code)) is { } missing)
        {
            throw new CommandFailure(
                ExitCode.NoSuchFile,
                $"--code needs a folder, but there is none at {missing}"
            );
        }

        string path = Path.Combine(folder, StoredResult.ScenarioFile);
        return File.Exists(path)
            ? UserCode.SourceOf(parsed, path) with
            {
                CodeFolders = parsed.GetValue(Code)!,
            }
            : throw new CommandFailure(
                ExitCode.NoSuchFile,
                $"the run must be simulated again, but {path} is missing"
            );
    }

    /// <summary>Returns a repeater that follows the user's options.</summary>
    public StoredRunRepeater CreateRepeater(ParseResult parsed, Shell shell, ILaboratory laboratory) =>
        new(shell, laboratory, folder => SourceIn(folder, parsed), parsed.GetValue(AllowChanged));
}
