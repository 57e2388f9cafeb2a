using System.CommandLine;
using System.CommandLine.Completions;
using Simulation.Cli.Explaining;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Reference;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;

namespace Simulation.Cli.Commands;

/// <summary>Adds tab completions to arguments. They are computed only when a shell requests them.</summary>
internal static class Completions
{
    /// <summary>Offers the names of the bundled scenarios. The shell itself completes file names.</summary>
    public static Argument<T> WithScenarioNames<T>(this Argument<T> argument) =>
        argument.WithCompletions(_ => BundledScenarios.Names);

    /// <summary>Offers the ids of single stored runs, including the runs within a matrix.</summary>
    public static Argument<T> WithRunIds<T>(this Argument<T> argument) =>
        argument.WithCompletions(context => StoredRuns.RunIds(ResultsRoot(context)));

    /// <summary>Offers the ids that <c>simlab list runs</c> shows, where a matrix has one id.</summary>
    public static Argument<T> WithResultIds<T>(this Argument<T> argument) =>
        argument.WithCompletions(context => StoredRuns.ResultIds(ResultsRoot(context)));

    /// <summary>Offers the names that <c>simlab explain</c> knows.</summary>
    public static Argument<T> WithExplainedNames<T>(this Argument<T> argument, ILaboratory laboratory) =>
        argument.WithCompletions(_ =>
            laboratory
                .Entries.Select(entry => entry.Name)
                .Concat(ProductText.Terms(laboratory.Kinds))
                .Concat(GlossaryTerm.All.SelectMany(term => term.Names))
                .Concat(ScenarioKey.All(laboratory.Schema).Select(key => key.Name))
        );

    /// <summary>Offers the values that a function returns.</summary>
    public static Argument<T> WithCompletions<T>(
        this Argument<T> argument,
        Func<CompletionContext, IEnumerable<string>> values
    )
    {
        // Without a help name, --help would compute and list all completions.
        argument.HelpName = argument.Name;
        argument.CompletionSources.Add(context => values(context).Distinct(StringComparer.Ordinal));
        return argument;
    }

    private static string ResultsRoot(CompletionContext context) =>
        context.ParseResult.GetResult("--out") is { Tokens: [var folder] }
            ? folder.Value
            : CommonOptions.DefaultResultsFolder;
}
