using System.CommandLine;
using System.Globalization;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.KnownAnswers;
using Simulation.KnownAnswers.Measuring;
using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Cli.Commands;

/// <summary>Compares simlab's models with published results.</summary>
internal sealed class ValidateModelsCommand : Command
{
    private const string HelpText = """
        Compare simlab's models with results from theory and published measurements.

        Each case is also run on a deliberately wrong model, and passes only if that model fails.

        Examples:
          simlab validate-models
          simlab validate-models RAFT-1 RAFT-2
          simlab validate-models --quick
          simlab validate-models --out results/validation
        """;

    public ValidateModelsCommand(Shell shell)
        : base("validate-models", HelpText)
    {
        string[] known = [.. ValidationCatalog.All.Select(row => row.Id)];
        Argument<string[]> ids = new("ROWS")
        {
            Description = "Run only these rows: " + string.Join(", ", known) + ".",
            Arity = ArgumentArity.ZeroOrMore,
        };
        Option<string?> folder = new("--out")
        {
            Description = "Also write the table to this folder, as Markdown and CSV.",
            HelpName = "DIR",
        };
        Option<bool> quick = new("--quick")
        {
            Description =
                "Use a tenth of the samples. A case then fails only if its whole confidence interval is "
                + "outside the tolerance.",
        };
        ids.Validators.Add(UsageErrors.RejectOptions);
        ids.Validators.Add(result =>
        {
            foreach (string id in result.Tokens.Select(token => token.Value))
            {
                if (ValidationCatalog.Find(id) is null)
                {
                    string? nearest = Likeness.Nearest(id, known);
                    result.AddError(
                        $"unknown row '{id}'" + (nearest is null ? "" : $", did you mean {nearest}?")
                    );
                }
            }
        });
        Add(ids);
        Add(folder);
        Add(quick);
        SetAction(parsed =>
            Run(
                shell,
                parsed.GetValue(ids) ?? [],
                parsed.GetValue(quick) ? Effort.Quick : Effort.Full,
                parsed.GetValue(folder)
            )
        );
    }

    private static int Run(Shell shell, string[] ids, Effort effort, string? folder)
    {
        var results = new List<(ValidationRow, IReadOnlyList<KnownAnswer>)>();
        shell.Interrupted += Simulator.Current.CallOff;
        try
        {
            foreach (ValidationRow row in SelectRows(ids))
            {
                if (Measure(shell, row, effort) is not { } answers)
                {
                    return (int)ExitCode.Interrupted;
                }

                results.Add((row, answers));
            }
        }
        catch (RunCalledOff)
        {
            return (int)ExitCode.Interrupted;
        }

        var table = new ValidationTable(results);
        if (folder is not null)
        {
            FileOutput.WriteTo(folder, () => Write(folder, table));
        }

        shell.Print(table.ToText());
        return (int)(table.IsMet ? ExitCode.Held : ExitCode.Failed);
    }

    /// <summary>
    /// Runs a row. Returns null if the user interrupts between two cases; during a simulation it throws instead.
    /// </summary>
    private static List<KnownAnswer>? Measure(Shell shell, ValidationRow row, Effort effort)
    {
        var answers = new List<KnownAnswer>();
        TimeSpan start = shell.Elapsed;
        foreach (KnownAnswer answer in row.Ask(effort))
        {
            if (shell.IsInterrupted)
            {
                return null;
            }

            answers.Add(answer);
            double seconds = (shell.Elapsed - start).TotalSeconds;
            shell.Say(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{row.Id} {answer.Case}: {answer.Verdict} ({seconds:0.0} s)"
                )
            );
        }

        return answers;
    }

    /// <summary>Returns the selected rows in catalogue order, without duplicates.</summary>
    private static IEnumerable<ValidationRow> SelectRows(string[] ids) =>
        ValidationCatalog.All.Where(row =>
            ids.Length == 0 || ids.Any(id => ReferenceEquals(ValidationCatalog.Find(id), row))
        );

    private static void Write(string folder, ValidationTable table) =>
        AtomicFiles.WriteInto(
            folder,
            ("README.md", table.ToMarkdown()),
            ("known-answers.csv", table.ToCsv())
        );
}
