using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Real;
using Simulation.Real.Targets;

namespace Simulation.Cli.Commands;

/// <summary>The options shared by the commands that use real systems.</summary>
internal sealed class RealSystemOptions
{
    private readonly Option<string?> _realSystemFile = new("--on")
    {
        Description = "Use the 'real' section of this file instead of the scenario's.",
        HelpName = "FILE",
    };
    private readonly Option<string[]> _allowedHosts = new("--allow-remote")
    {
        Description =
            "Allow load on this remote host, which may lose its data. The scenario must allow it "
            + "too. Can be repeated.",
        HelpName = "HOST",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<bool> _skipImpossible = CommonOptions.Flag(
        "--skip-impossible",
        "Skip and report the faults that cannot be injected into a real system."
    );

    public Option[] All => [_realSystemFile, _allowedHosts, _skipImpossible];

    public void AddTo(Command command) => Array.ForEach(All, command.Add);

    /// <summary>Prepares a source for real systems, with the <c>real</c> section from <c>--on</c> if given.</summary>
    public ScenarioSource ApplyTo(ScenarioSource source, ParseResult parsed) =>
        source with
        {
            RealPath = parsed.GetValue(_realSystemFile),
            IsBesideReal = true,
        };

    /// <summary>
    /// Loads a scenario, and restarts the command in a network namespace if the scenario needs one.
    /// </summary>
    public static LoadedScenario Load(ILaboratory laboratory, ScenarioSource source)
    {
        LoadedScenario scenario = laboratory.Load(source);
        if (scenario.ProblemCount == 0)
        {
            OwnNetwork.EnterFor([.. scenario.Runs.Select(run => run.Scenario!)], source.Text);
        }

        return scenario;
    }

    /// <summary>Returns the options for a real run.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="journals">The folder for cleanup journals, or null to write none.</param>
    /// <param name="cancellation">Cancels the run.</param>
    public RealWishes RunOptions(ParseResult parsed, string? journals, CancellationToken cancellation) =>
        new()
        {
            Guard = () => SimlabExecutable.CreateStartInfo(GuardCommand.Verb, []),
            AllowedHosts = parsed.GetValue(_allowedHosts)!,
            SkipsImpossible = parsed.GetValue(_skipImpossible),
            Journals = journals,
            CalledOff = cancellation,
        };
}
