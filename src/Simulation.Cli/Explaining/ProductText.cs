using Simulation.Cli.Lab;
using Simulation.Cli.Reference;
using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Workloads;
using Simulation.Language.Options;
using Simulation.Language.Products;

namespace Simulation.Cli.Explaining;

/// <summary>Explains real products and their settings for <c>simlab explain</c>.</summary>
internal static class ProductText
{
    /// <summary>Returns an explanation of each product and real setting that the term names.</summary>
    public static IEnumerable<Explanation> Explain(KindCatalog kinds, string term)
    {
        IReadOnlyList<RealSetting> settings = RealSetting.All(kinds);
        return kinds
            .Products.Where(product => product.Keywords.Contains(term, StringComparer.OrdinalIgnoreCase))
            .Select(product => Explain(product, term, [.. settings.Where(real => real.Product == product)]))
            .Concat(settings.Where(real => real.Matches(term)).Select(real => Explain(real, kinds)));
    }

    /// <summary>Returns an explanation of each real setting whose whole name is the term.</summary>
    public static IEnumerable<Explanation> ExplainExact(KindCatalog kinds, string term) =>
        RealSetting
            .All(kinds)
            .Where(real => real.Setting.Name.Equals(term, StringComparison.OrdinalIgnoreCase))
            .Select(real => Explain(real, kinds));

    /// <summary>Returns the words that <see cref="Explain(KindCatalog, string)"/> knows.</summary>
    public static IEnumerable<string> Terms(KindCatalog kinds) =>
        kinds
            .Products.SelectMany(product => product.Keywords)
            .Concat(RealSetting.All(kinds).Select(real => real.Keys[^1]))
            .Concat(ModelText.Terms(kinds))
            .Distinct();

    private static Explanation Explain(Product product, string term, IReadOnlyList<RealSetting> settings)
    {
        TextSection Names(string title, Func<ProductSetting, bool> filter)
        {
            string[] names =
            [
                .. settings.Where(real => filter(real.Setting)).Select(real => real.ShortName).Distinct(),
            ];
            return new TextSection(title, names.Length == 0 ? [] : [string.Join(", ", names)]);
        }

        string version = product.Version is null ? "" : $"  Modelled version: {product.Version}\n";
        string substitute = product.StandsInFor.Contains(term, StringComparer.OrdinalIgnoreCase)
            ? $"  simlab has no model of '{term}'. {product.Name} is the closest, and its rules can differ.\n"
                + (product.Differences?.GetValueOrDefault(term) is { } difference ? $"  {difference}\n" : "")
            : "";
        return new Explanation(
            product.Name,
            "product",
            substitute
                + version
                + ModelEvidence.Line(ModelEvidence.OfProduct(product.Name))
                + $"  Add this to a scenario:\n\n{product.Example}\n"
                + $"\n  To look up a setting, run 'simlab explain {settings[0].Keys[^1]}'.\n"
        )
        {
            Sections =
            [
                Names("Settings accepted as keys", setting => setting.IsAccepted) with
                {
                    Name = "settings",
                },
                new("Left out of the model", [.. product.LeftOut]) { Name = "left-out" },
                Names("Settings modelled differently", setting => setting.Advice is not null),
                Names("Settings not modelled", setting => setting.Option is null),
            ],
        };
    }

    private static Explanation Explain(RealSetting real, KindCatalog kinds) =>
        new(real.ShortName, $"{real.Product.Name} setting", Describe(real, kinds));

    private static string Describe(RealSetting real, KindCatalog kinds)
    {
        if (real.Setting.Option is not { } option)
        {
            return "  Not modelled: simlab has no option for this setting.\n";
        }

        Type type = kinds.FindComponent(real.Setting.Owner)?.OptionsType ?? typeof(WorkloadOptions);
        OptionRow row = OptionTable.Of(type).First(row => row.Key == option);
        string unit = real.Setting.Unit switch
        {
            null => "",
            ProductSetting.Fraction => " A plain number is a fraction of 1.",
            var name => $" A plain number has the unit '{name}'.",
        };
        string values = string.Concat(real.Spellings.Select(pair => $"  {pair.Real} means {pair.Own}\n"));
        return $"  Option: {option} of {real.OwnerDescription}\n  {OptionLines.Describe(row)}\n"
            + (
                real.Setting.IsAccepted ? $"  The real name is accepted as a key.{unit}\n{values}"
                : real.Setting.ImpliedValue is { } implied ? $"  Only the value {implied} is accepted.\n"
                : $"  The real name is not accepted as a key: {real.AdviceFor(null)}.\n"
            );
    }
}
