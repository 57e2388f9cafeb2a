using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Cli.Reference;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Results.Problems;

namespace Simulation.Cli.Commands;

/// <summary>Lists catalogue entries, scenarios or stored runs.</summary>
internal sealed class ListCommand : Command
{
    private const string HelpText = """
        List the available scenarios, components, faults, metrics and other names, or the stored runs.

        Examples:
          simlab list
          simlab list faults
          simlab list runs -o json
          simlab list --reference results/reference
        """;

    private static readonly string[] Catalogues =
    [
        "scenarios",
        "components",
        "products",
        "protocols",
        "workloads",
        "events",
        "faults",
        "metrics",
        "models",
        "anomalies",
        "checkers",
        "axioms",
        "charts",
        "outputs",
        Topic.Catalogue,
        "problems",
        "runs",
    ];

    public ListCommand(Shell shell, ILaboratory laboratory)
        : base("list", HelpText)
    {
        Argument<string?> what = new("WHAT")
        {
            Description =
                "One of: " + string.Join(", ", Catalogues) + ". Default: all except problems and runs.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        Option<string?> form = CommonOptions.FormatOption("human", "plain", "json");
        Option<string> root = CommonOptions.OutOption();
        Option<string?> reference = new("--reference")
        {
            Description = "Write the Markdown reference to this folder instead of listing.",
            HelpName = "DIR",
        };
        Option<string[]> extension = CommonOptions.ExtensionOption();
        what.Validators.Add(result =>
        {
            string word = result.Tokens[0].Value;
            if (!Catalogues.Contains(word))
            {
                string? suggestion = Likeness.Nearest(word, Catalogues);
                result.AddError(
                    $"unknown list '{word}'" + (suggestion is null ? "" : $", did you mean {suggestion}?")
                );
            }
        });
        Add(what.WithCompletions(_ => Catalogues));
        Add(form);
        Add(root);
        Add(reference);
        Add(extension);
        SetAction(parsed =>
        {
            ILaboratory known = laboratory.With(parsed.GetValue(extension)!);
            if (parsed.GetValue(reference) is { } folder)
            {
                FileOutput.WriteTo(folder, () => ReferencePages.Write(known.Reference, folder));
                return 0;
            }

            List<CatalogueEntry> entries = FindEntries(parsed.GetValue(what), known, parsed.GetValue(root)!);
            bool isJson = parsed.GetValue(form) == OutputFormat.Json;
            shell.Out.Write(
                isJson
                    ? FormatJson(entries)
                    : LineWrapper.Wrap(VisibleText.Of(FormatLines(entries)), shell.Width)
            );
            return 0;
        });
    }

    private static List<CatalogueEntry> FindEntries(string? what, ILaboratory laboratory, string root) =>
        what switch
        {
            "runs" => StoredRuns.List(root),
            "scenarios" => ScenarioFiles.ListWithBundled("scenarios"),
            null =>
            [
                .. ScenarioFiles.ListWithBundled("scenarios"),
                .. laboratory.Entries.Where(entry => entry.Catalogue != "problems"),
            ],
            _ => [.. laboratory.Entries.Where(entry => entry.Catalogue == what)],
        };

    private static string FormatLines(List<CatalogueEntry> entries)
    {
        IEnumerable<string> groups = entries
            .GroupBy(entry => entry.Catalogue)
            .Select(group =>
            {
                int width = group.Max(entry => entry.Name.Length);
                return group.Key
                    + "\n"
                    + string.Concat(
                        group.Select(entry =>
                            $"  {entry.Name.PadRight(width)}  {entry.Summary}".TrimEnd() + "\n"
                        )
                    );
            });
        return entries.Count == 0 ? "none\n" : string.Join("\n", groups);
    }

    private static string FormatJson(List<CatalogueEntry> entries) =>
        JsonText.Write(
            new JsonMap().With(
                "entries",
                entries.Select(entry =>
                    (object?)
                        new JsonMap()
                            .With("kind", entry.Catalogue)
                            .With("name", entry.Name)
                            .With("summary", entry.Summary)
                )
            )
        );
}
