using System.Globalization;
using System.Text;
using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Experiments.Reference;
using Simulation.Language.Format;
using Simulation.Language.Matrix;
using Simulation.Language.Options;
using Simulation.Language.Products;
using Simulation.Reports.Files;
using Simulation.Scenarios.Loading;

namespace Simulation.Cli.Reference;

/// <summary>The reference page for scenario keys, quantities, limits and expectations.</summary>
internal static class ScenarioPage
{
    public static ReferencePage Create(KindCatalog kinds)
    {
        StringBuilder text = new();
        text.Append("## Sections\n\n").Append(BlocksTable());
        text.Append("\n## Top level\n\n")
            .Append(OptionSections.Format("scenario", typeof(ScenarioOptions), 3));
        text.Append("\n## An entry of `workload:`\n\n")
            .Append(
                OptionSections.Format(
                    "workload",
                    RealSetting.OptionRows(kinds, "workload", typeof(WorkloadOptions)),
                    3
                )
            );
        text.Append("\n### Workload kinds\n\n").Append(WorkloadKindsTable(kinds.Workloads));
        text.Append("\n## An entry of `faults:`\n\n")
            .Append(
                "An entry takes these keys and the options of the [fault](faults.md) that it injects.\n\n"
            )
            .Append(OptionSections.Format("fault", typeof(FaultOptions), 3));
        text.Append("\n## Quantities\n\nEvery quantity needs a unit. A bare number is an error.\n\n")
            .Append(QuantitiesTable());
        text.Append("\n## Limits\n\n`validate` and `run` reject a scenario that exceeds these limits.\n\n")
            .Append(LimitsTable());
        text.Append("\n## Expectations\n\n`op` is one of `<`, `<=`, `>`, `>=`, `==`, `!=`. ")
            .Append("An expectation without samples is unknown and never passes.\n\n")
            .Append(ExpectationsTable());
        return new ReferencePage(
            "scenario.md",
            "Scenario files",
            "A scenario is a YAML or JSON file that starts with `scenario: v1`. `simlab validate` "
                + "reports its errors, and `simlab schema` prints the JSON Schema for editors.",
            text.ToString()
        );
    }

    private static MarkdownTable BlocksTable() =>
        new MarkdownTable("key", "description")
            .Row(
                "`params`",
                "Named values. Refer to one as `${name}`, and override it with `--set name=value`."
            )
            .Row(
                "`matrix`",
                "Lists of values for parameters or `seed`. Each combination is run. `exclude` "
                    + "removes combinations, and `include` adds some."
            )
            .Row("`designs`", Designs.Summary)
            .Row("`include`", "Files or fragments (`file.yaml#name`) to merge into this one.")
            .Row(
                "`extensions`",
                "Assemblies with custom components, workloads and faults, relative to this file. A "
                    + "run's `scenario.resolved.yaml` records them as `{file, sha256}`, so it replays only "
                    + "with the same build."
            )
            .Row("`script`", ScriptReader.Summary)
            .Row(
                "`components`",
                "The systems under test, by name. Each has a `kind` and [options](components.md)."
            )
            .Row("`workload`", "The clients and their requests: [a list](#an-entry-of-workload).")
            .Row("`faults`", "The faults to inject and their times: [a list](#an-entry-of-faults).");

    private static MarkdownTable WorkloadKindsTable(IReadOnlyList<WorkloadKind> kinds)
    {
        MarkdownTable table = new("kind", "description", "extra keys");
        foreach (WorkloadKind kind in kinds)
        {
            table.Row(MarkdownTable.Code(kind.Name), kind.Summary, MarkdownTable.Codes(kind.Takes));
        }

        return table;
    }

    private static MarkdownTable QuantitiesTable()
    {
        MarkdownTable table = new("quantity", "units", "examples");
        foreach (QuantityForm form in QuantityForm.All)
        {
            table.Row(QuantityParsers.NameOf(form.Type), form.Units, MarkdownTable.Codes(form.Examples));
        }

        return table.Row(
            "a distribution as a map",
            "log-normal fitted to two percentiles; a weighted mixture; measured values, from a file "
                + "or inline",
            "`{p50: 40ms, p99: 90ms}`, `{mixture: [{weight: 90%, of: 1ms}, {weight: 10%, of: 1s}]}`, "
                + "`{empirical: file.csv}`, `{empirical: [1ms, 2ms, 9ms]}`"
        );
    }

    private static MarkdownTable LimitsTable()
    {
        MarkdownTable table = new("limit", "maximum");
        foreach (ScenarioLimits limit in ScenarioLimits.All)
        {
            table.Row(limit.What, limit.Most.ToString("N0", CultureInfo.InvariantCulture));
        }

        return table;
    }

    private static MarkdownTable ExpectationsTable()
    {
        MarkdownTable table = new("form", "passes if", "example");
        foreach (ExpectationForm form in ExpectationForm.All)
        {
            table.Row(MarkdownTable.Code(form.Pattern), form.Summary, MarkdownTable.Code(form.Example));
        }

        return table;
    }
}
