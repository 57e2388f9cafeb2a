using System.CommandLine;
using Simulation.Cli.Explaining;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Reference;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>Prints the documentation of a catalogue entry, scenario key, product or real setting.</summary>
internal sealed class ExplainCommand : Command
{
    private const string HelpText = """
        Explain a term, product, real setting, scenario key, component, fault, metric, model or problem code.
        Prints an example and the main options. NAME.OPTION selects one option, and -v prints everything.
        'simlab list topics' lists the subjects whose detailed rules it also prints.

        Examples:
          simlab explain database
          simlab explain database.shards
          simlab explain database -v
          simlab explain kafka
          simlab explain min.insync.replicas
          simlab explain linearizable
          simlab explain patroni
          simlab explain LAB103
          simlab explain client-routing
        """;

    private const int RelatedMax = 5;

    public ExplainCommand(Shell shell, ILaboratory laboratory)
        : base("explain", HelpText)
    {
        Argument<string> name = CommonOptions.WordArgument(
            "NAME",
            "A term, product, real setting, scenario key, problem code, or name from 'simlab list'."
        );
        Option<string[]> extension = CommonOptions.ExtensionOption();
        Add(name.WithExplainedNames(laboratory));
        Add(extension);
        SetAction(parsed =>
        {
            ILaboratory known = laboratory.With(parsed.GetValue(extension)!);
            string word = parsed.GetValue(name)!;
            bool isComplete = GlobalFlags.IsVerbose(parsed);
            IReadOnlyList<Explanation> meanings = new Meanings(
                known,
                parsed.RootCommandResult.Command,
                isComplete
            ).Of(word);
            string text =
                ExplanationLayout.Format(word, meanings, isComplete)
                + "\n"
                + string.Concat(SeeAlso(known, word, meanings));
            if (string.IsNullOrWhiteSpace(text))
            {
                throw UnknownName(known, word);
            }

            shell.Print(text.Trim('\n') + "\n");
            return 0;
        });
    }

    /// <summary>Refers to the other topics with the keyword, and to the names that contain the word.</summary>
    private static IEnumerable<string> SeeAlso(
        ILaboratory known,
        string word,
        IReadOnlyList<Explanation> meanings
    )
    {
        foreach (
            Topic topic in Topic.All.Where(topic =>
                topic.HasKeyword(word) && meanings.All(one => one.Name != topic.Name)
            )
        )
        {
            yield return $"See also 'simlab explain {topic.Name}'. {topic.PlainSummary}\n";
        }

        List<CatalogueEntry> related =
        [
            .. known
                .Entries.Where(entry =>
                    $"-{entry.Name}-".Contains($"-{word}-", StringComparison.OrdinalIgnoreCase)
                )
                .DistinctBy(entry => entry.Name),
        ];
        if (
            related.Count > 0
            && !related.Exists(entry => entry.Name.Equals(word, StringComparison.OrdinalIgnoreCase))
        )
        {
            IEnumerable<string> names = related
                .Take(RelatedMax)
                .Select(entry => $"{entry.Name} ({Meanings.KindOf(entry)})");
            yield return $"See also: {string.Join(", ", names)}\n";
        }
    }

    private static CommandFailure UnknownName(ILaboratory known, string word)
    {
        string? suggestion = Likeness.Nearest(
            word,
            known
                .Entries.Select(entry => entry.Name)
                .Concat(ProductText.Terms(known.Kinds))
                .Concat(GlossaryTerm.All.SelectMany(term => term.Names))
                .Concat(
                    Topic.All.SelectMany(topic =>
                        topic.Sections.Select(section => $"{topic.Name}.{section.Name}")
                    )
                )
                .Concat(ScenarioKey.All(known.Schema).Select(key => key.ShortPath))
        );
        return new CommandFailure(
            ExitCode.WrongCommand,
            $"unknown name '{word}'"
                + (
                    suggestion is null
                        ? "; run 'simlab list' to see the known names"
                        : $", did you mean {suggestion}?"
                )
        );
    }
}
