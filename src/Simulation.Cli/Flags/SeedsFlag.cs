using System.CommandLine;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Reports;

namespace Simulation.Cli.Flags;

/// <summary>The <c>--seeds</c> flag, which takes a number of seeds or their range.</summary>
internal sealed class SeedsFlag
{
    /// <summary>Creates the flag of one command.</summary>
    /// <param name="description">The help text.</param>
    public SeedsFlag(string description) =>
        Option = new("--seeds")
        {
            Description = description,
            HelpName = "N|A..B",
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

    /// <summary>
    /// Returns the seeds of a sweep, which start at 1 unless they are a range. Null if the flag is absent.
    /// </summary>
    /// <exception cref="CommandFailure">There are too few or too many seeds.</exception>
    public SeedRange? ReadForSweep(ParseResult parsed) =>
        parsed.GetValue(Option) is { First: var count } && IsNumber(parsed)
            ? SeedRange.Parse($"1..{count}")
                ?? throw new CommandFailure(
                    ExitCode.WrongCommand,
                    $"--seeds takes at least 1 and at most {SeedRange.SeedsMax} seeds, not '{count}'"
                )
            : parsed.GetValue(Option);

    private string TextOf(ParseResult parsed) => parsed.GetResult(Option)!.Tokens[0].Value;

    private bool IsNumber(ParseResult parsed) => !TextOf(parsed).Contains("..", StringComparison.Ordinal);
}
