using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;

namespace Simulation.Cli.Reference;

/// <summary>Explains the values of <c>product:</c> and their settings.</summary>
internal static class ModelText
{
    /// <summary>Returns the text that follows a product's summary in <c>simlab explain</c>.</summary>
    public static string Detail(ProductModel model) =>
        Lead(model) + string.Concat(Sections(model).Select(section => section.Text));

    /// <summary>Returns a product's version, evidence and example.</summary>
    public static string Lead(ProductModel model) =>
        $"  Modelled version: {model.Version}\n  Source: {model.Source}\n"
        + ModelEvidence.Line(ModelEvidence.OfProduct(model.Name))
        + $"  Kinds: {Kinds(model)}\n  Add this to a scenario:\n\n{model.Snippet}\n";

    /// <summary>Returns the lists that describe a product, starting with its settings and limits.</summary>
    public static IReadOnlyList<TextSection> Sections(ProductModel model) =>
        [
            new(
                "Settings",
                [.. model.Settings.Select(one => $"{one.Name} (default {one.Default}): {one.Summary}")]
            ),
            new("Assumptions", [.. model.Assumptions.Select(gap => gap.Text)]),
            new("Left out of the model", [.. model.LeftOut.Select(gap => gap.Text)]) { Name = "left-out" },
            new(
                "Features",
                [
                    string.Join("; ", model.Features.Entries.Select(one => $"{one.Name}: {one.Feature}")),
                    $"forced promotion: {model.Promotion.Command ?? "no"} (simlab explain promotion)",
                ]
            ),
            new("Consistency per workload or step, with the default settings", [.. Offer(model)])
            {
                Name = "consistency",
            },
            new("Order of a commit that waits for the disk", [.. Order(model)]) { Name = "commit-order" },
            new("Isolation levels", [.. Levels(model)]),
            new("Transaction timeouts", [.. Timeouts(model)]),
            new("Settings not modelled", [.. model.Refused.Select(one => $"{one.Name}: {Reason(one)}")]),
        ];

    /// <summary>Returns an explanation of each product's setting with the given name.</summary>
    public static IEnumerable<Explanation> ExplainSetting(KindCatalog kinds, string name) =>
        from model in kinds.Models
        from setting in SettingsOf(model)
        let address = $"{model.Name}.{setting.Name}"
        where
            setting.Name.Equals(name.TrimStart('-'), StringComparison.OrdinalIgnoreCase)
            || address.Equals(name, StringComparison.OrdinalIgnoreCase)
        select new Explanation(setting.Name, $"setting of 'product: {model.Name}'", $"  {setting.Text}\n")
        {
            Address = address,
        };

    /// <summary>Returns the names of all products' settings.</summary>
    public static IEnumerable<string> Terms(KindCatalog kinds) =>
        kinds.Models.SelectMany(SettingsOf).Select(setting => setting.Name);

    /// <summary>Returns the steps of a commit, or nothing if the product's own order is not known.</summary>
    public static IEnumerable<string> Order(ProductModel model) =>
        model.Order is not { } order
            ? []
            :
            [
                order.SyncsTwice
                    ? "Each server syncs a write twice, in two logs."
                    : "Each server syncs a write once.",
                $"The primary ships it {(order.ShipsAfterSync ? "after it has synced" : "while it syncs")} it.",
                $"A replica acknowledges it {(order.AcksBeforeSync ? "before" : "after")} it has synced it.",
                model.KeyRules.DefaultReadLevel == LevelKind.Count
                    ? "A replica shows it once it has received it, or at the level majority once it has learned of "
                        + "the commit."
                : order.AppliesAfterSync ? "A replica shows it once it has synced it."
                : "A replica shows it once it has learned of the commit.",
                .. order.Width is { } width
                    ?
                    [
                        $"A replica applies at most {width.Setting} writes in 3.5 syncs, so it can fall behind.",
                    ]
                    : (string[])[],
                .. order.HasReplayDelay ? [ReplayDelay.Description] : (string[])[],
            ];

    /// <summary>Returns the values of <c>reads</c> and <c>writes</c> that the product accepts by default.</summary>
    public static IEnumerable<string> Offer(ProductModel model) =>
        model.Offer(new ProductValues(model, path => path == "product" ? [model.Name] : null)).Summary;

    /// <summary>Describes each value of <c>isolation</c> that the product has.</summary>
    public static IEnumerable<string> Levels(ProductModel model) =>
        (model.Transactions?.Levels ?? []).Select(
            (level, index) =>
                string.Join(" or ", level.Aliases.Prepend(level.Name))
                + (index == 0 && model.Transactions!.Levels.Count > 1 ? " (default): " : ": ")
                + level.Summary
                + (level.Requirement is null ? "" : " " + level.Requirement)
        );

    /// <summary>Describes the default timeouts of the product's transactions.</summary>
    public static IEnumerable<string> Timeouts(ProductModel model)
    {
        static string Text(SimDuration limit) =>
            limit == TransactionRules.Never ? "no limit" : limit.ToString();
        return model.Transactions is { } rules
            ?
            [
                $"Lock wait ('lock-timeout'): {Text(rules.LockTimeout)}",
                $"Idle client ('lease'): {Text(rules.IdleTimeout)}",
                $"Whole transaction: {Text(rules.Lifetime)}",
            ]
            : [];
    }

    public static string Kinds(ProductModel model) =>
        string.Join(", ", model.Kinds.Select((kind, index) => index == 0 ? $"{kind} (default)" : kind));

    public static string Reason(RefusedSetting setting) =>
        setting.Reason + (setting.Default is null ? "." : $". Only {setting.Default} is accepted.");

    private static IEnumerable<(string Name, string Text)> SettingsOf(ProductModel model) =>
        model
            .Settings.Select(one =>
                (one.Name, $"{one.Summary} Takes {one.DescribeValues()}. Default: {one.Default}.")
            )
            .Concat(model.Refused.Select(one => (one.Name, $"Not modelled: {Reason(one)}")));
}
