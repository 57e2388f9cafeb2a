using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;

namespace Simulation.Cli.Flags;

/// <summary>The flags of every command that loads a scenario file.</summary>
internal sealed class ScenarioFlags
{
    private readonly Option<string[]> _overrides = new("--set")
    {
        Description = "Set a parameter or a key, such as cut=30s or components.db.shards=4. Can be repeated.",
        HelpName = "key=value",
        DefaultValueFactory = _ => [],
    };
    private readonly Option<string?> _paramsFile = new("--params")
    {
        Description = "Read scenario parameters from this YAML file.",
        HelpName = "FILE",
    };
    private readonly Option<bool>? _allowManyRuns;

    /// <summary>Creates the flags of one command.</summary>
    /// <param name="runLimit">What <c>--yes</c> allows, or null if the command never asks for it.</param>
    public ScenarioFlags(string? runLimit = "more than 256 runs") =>
        _allowManyRuns = runLimit is null ? null : CommonOptions.Flag("--yes", $"Allow {runLimit}.");

    /// <summary>The flags for user code, which also apply to stored runs.</summary>
    public ExtensionFlags UserCode { get; } = new();

    /// <summary>The flags, in help order.</summary>
    public Option[] All =>
        [
            _overrides,
            _paramsFile,
            .. UserCode.All,
            .. _allowManyRuns is null ? [] : (Option[])[_allowManyRuns],
        ];

    /// <summary>Returns the source of a scenario file with the user's overrides.</summary>
    public ScenarioSource SourceOf(ParseResult parsed, string path) =>
        UserCode.SourceOf(parsed, path) with
        {
            Sets = parsed.GetValue(_overrides)!,
            ParamsPath = parsed.GetValue(_paramsFile),
            IsLargeMeant = _allowManyRuns is null || parsed.GetValue(_allowManyRuns),
        };

    /// <summary>Returns the source of a file, a bundled scenario or standard input.</summary>
    /// <exception cref="CommandFailure">There is no such file.</exception>
    public ScenarioSource SourceOf(ParseResult parsed, string path, ScenarioInput input) =>
        SourceOf(parsed, path) with
        {
            Text = input.ReadText(path),
        };
}
