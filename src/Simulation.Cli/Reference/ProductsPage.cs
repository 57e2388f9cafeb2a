using System.Text;
using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Experiments.Reference;
using Simulation.Language.Products;
using Simulation.Reports.Files;

namespace Simulation.Cli.Reference;

/// <summary>The reference page that maps the settings of real products to options.</summary>
internal static class ProductsPage
{
    public static ReferencePage Create(KindCatalog kinds)
    {
        StringBuilder text = new(string.Join('\n', kinds.Models.Select(FormatModel)));
        foreach (
            IGrouping<Product, RealSetting> settings in RealSetting.All(kinds).GroupBy(real => real.Product)
        )
        {
            MarkdownTable table = new("setting", "in", "option", "note");
            foreach (RealSetting real in settings.Where(real => real.Setting.Option is not null))
            {
                table.Row(
                    MarkdownTable.Code(real.ShortName),
                    real.Setting.Owner,
                    MarkdownTable.Code(real.Setting.Option!),
                    FormatNote(real)
                );
            }

            string[] missing =
            [
                .. settings.Where(real => real.Setting.Option is null).Select(real => real.ShortName),
            ];
            Product product = settings.Key;
            text.Append(text.Length == 0 ? "" : "\n")
                .Append($"## {product.Name}\n\n")
                .Append(product.Version is null ? "" : $"Modelled version: {product.Version}.\n\n")
                .Append($"```yaml\n{product.Example}\n```\n\n")
                .Append(table)
                .Append(missing.Length == 0 ? "" : $"\nNot modelled: {MarkdownTable.Codes(missing)}.\n")
                .Append(FormatList("Left out of the model", product.LeftOut));
        }

        return new ReferencePage(
            "products.md",
            "Real products",
            "The values of `product:`, and the settings of Kafka, Kubernetes and other products with the options "
                + "that model them. A setting's name is accepted as a scenario key unless its note says otherwise.",
            text.ToString()
        );
    }

    private static string FormatModel(ProductModel model)
    {
        MarkdownTable table = new("setting", "default", "description");
        foreach (ModelSetting setting in model.Settings)
        {
            table.Row(
                MarkdownTable.Code(setting.Name),
                MarkdownTable.Code(setting.Default),
                $"{setting.Summary} Takes {setting.DescribeValues()}."
            );
        }

        return $"## product: {model.Name}\n\n{model.Summary}\n\n"
            + $"Modelled version of `{model.Name}`: {model.Version}. Kinds: {ModelText.Kinds(model)}.\n"
            + $"Source: {model.Source}.\nEvidence: {ModelEvidence.OfProduct(model.Name)}\n\n"
            + $"```yaml\n{model.Snippet}\n```\n"
            + (model.Settings.Count == 0 ? "" : $"\n{table}")
            + FormatList("Order of a commit that waits for the disk", ModelText.Order(model))
            + FormatList("Isolation levels", ModelText.Levels(model))
            + FormatList("Transaction timeouts", ModelText.Timeouts(model))
            + FormatList(
                "Not modelled",
                model.Refused.Select(one => $"{MarkdownTable.Code(one.Name)}: {ModelText.Reason(one)}")
            )
            + FormatList("Assumptions", [.. model.Assumptions.Select(gap => gap.Text)])
            + FormatList("Left out of the model", [.. model.LeftOut.Select(gap => gap.Text)]);
    }

    private static string FormatList(string heading, IEnumerable<string> lines) =>
        string.Concat(lines.Select(line => $"- {line}\n")) is { Length: > 0 } text
            ? $"\n{heading}:\n\n{text}"
            : "";

    private static string FormatNote(RealSetting real)
    {
        if (!real.Setting.IsAccepted)
        {
            return $"Not a key: {real.AdviceFor(null)}.";
        }

        string unit = real.Setting.Unit switch
        {
            null => "",
            ProductSetting.Fraction => "A plain number is a fraction of 1.",
            var name => $"A plain number has the unit {MarkdownTable.Code(name)}.",
        };
        IEnumerable<string> values = real
            .Spellings.Select(pair => $"{MarkdownTable.Code(pair.Real)} is {MarkdownTable.Code(pair.Own)}")
            .Concat(
                real.Setting.RefusedValues.Select(pair => $"{MarkdownTable.Code(pair.Real)} is not modelled")
            );
        return $"{unit} {string.Join(", ", values)}".Trim();
    }
}
