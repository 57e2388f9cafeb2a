using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Comparisons;
using Simulation.Experiments.Invocation;

namespace Simulation.Cli.Comparisons;

/// <summary>Checks that the options and the inputs of <c>simlab compare</c> fit together.</summary>
internal static class CompareChecks
{
    /// <summary>Rejects the options that have no effect on these kinds of input.</summary>
    public static void CheckOptions(ParseResult parsed, Shell shell, List<ComparedInput> inputs)
    {
        if (parsed.GetValue<string[]>("--fail-on") is [])
        {
            IgnoredOptions.Reject(parsed, "needs --fail-on", "--quiet", "--max-seeds");
        }

        if (parsed.GetValue<string>("--by") == WorldSampler.WorldKey)
        {
            IgnoredOptions.Reject(parsed, "does not apply to real systems", "--max-seeds");
        }

        if (inputs.Count > 1)
        {
            IgnoredOptions.Reject(parsed, "applies to a single scenario file or stored result", "--by");
        }

        if (inputs.Find(input => input.IsStored) is not { } stored)
        {
            IgnoredOptions.Warn(parsed, shell, "because no stored result is read", "--out");
            return;
        }

        IgnoredOptions.Reject(
            parsed,
            $"does not apply to the stored result {stored.Name}, whose seeds are fixed; record it with "
                + "'simlab run FILE --seeds N', or compare scenario files",
            "--seeds",
            "--max-seeds"
        );
        if (inputs.TrueForAll(input => input.IsStored))
        {
            string[] fileOptions =
            [
                "--set",
                "--params",
                "--extension",
                "--on",
                "--allow-remote",
                "--skip-impossible",
            ];
            IgnoredOptions.Reject(parsed, "applies to scenario files, not to stored results", fileOptions);
            IgnoredOptions.Warn(parsed, shell, "because nothing is run", "--yes", "--jobs", "--time-limit");
        }
    }

    /// <summary>Ends the command if a stop left a design without a run.</summary>
    public static void RequireRuns(Shell shell, List<ComparedInput> inputs)
    {
        if (inputs.Exists(input => !input.IsStored && input.Runs.Count == 0))
        {
            throw new CommandFailure(
                shell.Stop.Exit,
                $"{shell.Stop.Reason} before all designs finished one seed, so there is nothing to compare"
            );
        }
    }
}
