using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Surveys;
using Simulation.Kernel.Time;
using Simulation.Reports;

namespace Simulation.Cli.Surveys;

/// <summary>The options for <see cref="SurveySettings"/>, which <c>survey</c> and <c>run --fault</c> share.</summary>
internal sealed class SurveySettingOptions
{
    private static readonly SimDuration DurationMin = 1.Milliseconds;
    private static readonly SimDuration DurationMax = (24 * 60).Minutes;

    private readonly Option<SimDuration?> _slow = CommonOptions.DurationOption(
        "--slow",
        "The time that a 'slow' fault of the survey adds to each request. Default: 200ms.",
        "D"
    );
    private readonly Option<SimDuration?> _start = CommonOptions.DurationOption(
        "--fault-at",
        "The start of a fault of the survey. Default: after the warm-up, once all workloads have started, and "
            + "later if older writes can be lost.",
        "T"
    );
    private readonly Option<SimDuration?> _window = CommonOptions.DurationOption(
        "--fault-for",
        "How long to measure a fault of the survey. The fault stays until the measured requests have ended. "
            + "Default: at least 30s, and longer at low request rates or until an outage has ended.",
        "D"
    );
    private readonly Option<SimDuration?> _recovery = CommonOptions.DurationOption(
        "--recover-for",
        "How long the load continues after a fault of the survey, to measure the recovery. Default: 30s.",
        "D"
    );

    /// <summary>The options.</summary>
    public IReadOnlyList<Option> All => [_slow, _start, _window, _recovery];

    /// <summary>Returns the settings.</summary>
    /// <exception cref="CommandFailure">A duration is out of range.</exception>
    public SurveySettings Read(ParseResult parsed) =>
        new(Read(parsed, _slow), Read(parsed, _start), Read(parsed, _window))
        {
            Recovery = Read(parsed, _recovery),
        };

    private static SimDuration? Read(ParseResult parsed, Option<SimDuration?> option)
    {
        SimDuration? value = parsed.GetValue(option);
        return value < DurationMin || value > DurationMax
            ? throw new CommandFailure(
                ExitCode.WrongCommand,
                $"{option.Name} must be from 1ms to 24h, not {value}"
            )
            : value;
    }
}
