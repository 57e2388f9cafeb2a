using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Comparisons;
using Simulation.Experiments.Overviews;

namespace Simulation.Cli.Comparisons;

/// <summary>The option <c>--only</c>, and the rule for when <c>simlab compare</c> prints its table.</summary>
internal sealed class OverviewFlag
{
    /// <summary>The options that ask for something other than the table.</summary>
    private static readonly string[] Rivals = ["--metric", "--during", "--fail-on"];

    public OverviewFlag() =>
        Option.AcceptOnly("as-written", "guarantees", "capacity", "failures", "yearly", "all");

    public Option<string[]> Option { get; } =
        new("--only")
        {
            Description =
                "Measure only this section of the table, besides the runs as written. With --baseline or -o json, it "
                + "adds the table. Can be repeated. Default: all.",
            HelpName = "SECTION",
            DefaultValueFactory = _ => [],
        };

    /// <summary>Returns whether the command prints the tables of significance, with or without the table.</summary>
    public static bool AsksForSignificance(ParseResult parsed, ReportPrinter printer) =>
        IsGiven(parsed, "--baseline") || printer.Format == OutputFormat.Json;

    /// <summary>Returns the sections to measure, or null for no table. A gate never starts a search.</summary>
    /// <exception cref="Experiments.Invocation.CommandFailure">It is given, but there is no table.</exception>
    public OverviewParts? Read(
        ParseResult parsed,
        ReportPrinter printer,
        IEnumerable<ComparedInput> inputs,
        bool isReal
    )
    {
        string? rival = Array.Find(Rivals, name => IsGiven(parsed, name))
            ?? (
                printer.Format is OutputFormat.Csv or OutputFormat.JUnit or OutputFormat.GitHub
                    ? $"-o {printer.Format}".ToLowerInvariant()
                : inputs.Any(input => input.IsStored) ? "a stored result"
                : isReal ? "real systems"
                : null
            );
        if (rival is not null)
        {
            IgnoredOptions.Reject(
                parsed,
                $"selects a section of the table, which is not printed with {rival}",
                Option.Name
            );
            return null;
        }

        return parsed.GetValue(Option) is [_, ..] names
                ? names.Aggregate(OverviewParts.AsWritten, (all, name) =>
                    all
                    | Enum.Parse<OverviewParts>(
                        name.Replace("-", "", StringComparison.Ordinal),
                        ignoreCase: true
                    )
                )
            : AsksForSignificance(parsed, printer) ? null
            : OverviewParts.All;
    }

    private static bool IsGiven(ParseResult parsed, string name) =>
        parsed.GetResult(name) is System.CommandLine.Parsing.OptionResult { Implicit: false };
}
