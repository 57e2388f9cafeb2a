using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Reports;

namespace Simulation.Cli.Flags;

/// <summary>
/// The <c>--seeds</c> flag. A range means the same in every command. A single number is a count of seeds, except
/// that <c>sweep</c> has always taken it as the only seed.
/// </summary>
internal sealed class SeedsFlag
{
    /// <summary>Creates the flag of one command.</summary>
    /// <param name="description">The help text.</param>
    /// <param name="placeholder">The forms that the help shows.</param>
    public SeedsFlag(string description, string placeholder = "N|A..B") =>
        Option = new("--seeds")
        {
            Description = description,
            HelpName = placeholder,
            CustomParser = result =>
            {
                string text = result.Tokens[0].Value;
                SeedRange? range = SeedRange.Parse(text);
                if (range is null)
                {
                    result.AddError(SeedRange.ProblemOf(text));
                }

                return range;
            },
        };

    public Option<SeedRange?> Option { get; }

    /// <summary>Returns the seeds of any command but <c>sweep</c>, or null if the flag is absent.</summary>
    /// <exception cref="CommandFailure">There are too few or too many seeds.</exception>
    public SeedChoice? Read(ParseResult parsed)
    {
        if (parsed.GetValue(Option) is not { } range)
        {
            return null;
        }

        bool isCount = IsNumber(parsed);
        if (!isCount)
        {
            IgnoredOptions.Reject(
                parsed,
                "cannot be combined with --seeds A..B, which names every seed",
                "--seed"
            );
        }

        ulong count = isCount ? range.First : (ulong)range.Count;
        return count is >= 1 and <= SeedSeries.CountMax
            ? new SeedChoice(isCount ? null : range.First, (int)count)
            : throw new CommandFailure(
                ExitCode.WrongCommand,
                $"--seeds takes at least 1 and at most {SeedSeries.CountMax} seeds, not '{TextOf(parsed)}'"
                    + (count == 0 ? "" : "; for more, use 'simlab sweep'")
            );
    }

    /// <summary>Returns the seeds of a sweep, or null if the flag is absent. Warns about a single number.</summary>
    public SeedRange? ReadForSweep(ParseResult parsed, Shell shell)
    {
        SeedRange? range = parsed.GetValue(Option);
        if (range is { First: > 1 and var seed } && IsNumber(parsed))
        {
            shell.Say(
                $"warning: --seeds {seed} runs only seed {seed}; for {seed} seeds, use --seeds 1..{seed}"
            );
        }

        return range;
    }

    private string TextOf(ParseResult parsed) => parsed.GetResult(Option)!.Tokens[0].Value;

    private bool IsNumber(ParseResult parsed) => !TextOf(parsed).Contains("..", StringComparison.Ordinal);
}
