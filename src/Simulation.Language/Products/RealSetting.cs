using System.Globalization;
using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Options;

namespace Simulation.Language.Products;

/// <summary>A product's setting, with the rules for matching its name and converting its values.</summary>
internal sealed record RealSetting(Product Product, ProductSetting Setting)
{
    /// <summary>The keys of the setting's name, outermost first.</summary>
    public string[] Keys { get; } = Setting.Name.Split('/');

    /// <summary>The name as the product's documentation writes it, without most enclosing keys.</summary>
    public string ShortName =>
        Keys is [.., string outer, string last]
        && (outer.Contains('.') || !IsDistinctive(last) || IsAmbiguous(last))
            ? outer + (outer.Contains('.') ? '/' : '.') + last
            : Keys[^1];

    /// <summary>The first key in camelCase, unless that would make it a plain word.</summary>
    public string CamelCaseKey =>
        IsDistinctive(Keys[0][1..]) ? char.ToLowerInvariant(Keys[0][0]) + Keys[0][1..] : Keys[0];

    /// <summary>The values that the option spells differently.</summary>
    public IEnumerable<(string Real, string Own)> Spellings =>
        Setting.Values.Where(one => one.Real != one.Own);

    /// <summary>Returns the settings of all products.</summary>
    public static IReadOnlyList<RealSetting> All(KindCatalog kinds) =>
        [
            .. kinds.Products.SelectMany(product =>
                product.Settings.Select(setting => new RealSetting(product, setting))
            ),
        ];

    /// <summary>Returns the sentence that lists an option's real names, with a leading space, or nothing.</summary>
    public static string Describe(IEnumerable<RealSetting> settings, string owner, string option) =>
        string.Concat(
            settings
                .Where(real => real.Setting.Owner == owner && real.Setting.Option == option)
                .GroupBy(real => real.Product.Name, real => real.ShortName)
                .Select(names => $" {names.Key}: {string.Join(", ", names)}.")
        );

    /// <summary>Returns the reference rows of a component kind or of workloads, with their real names.</summary>
    public static IReadOnlyList<OptionRow> OptionRows(KindCatalog kinds, string owner, Type options)
    {
        IReadOnlyList<RealSetting> settings = All(kinds);
        return
        [
            .. OptionTable
                .Of(options)
                .Select(row => row with { Summary = row.Summary + Describe(settings, owner, row.Key) }),
        ];
    }

    /// <summary>Returns whether a key is more than a plain word, which could belong to any product.</summary>
    public static bool IsDistinctive(string key) => !key.All(char.IsAsciiLetterLower);

    /// <summary>Returns whether nested keys in a scenario spell the end of the setting's name.</summary>
    public bool IsNamedBy(IReadOnlyList<string> keys) =>
        Keys.TakeLast(keys.Count).SequenceEqual(keys)
        || (keys[0] == CamelCaseKey && Keys.Skip(1).SequenceEqual(keys.Skip(1)));

    /// <summary>Returns whether a search term is some of the name's keys, or a manifest path that ends in it.</summary>
    public bool Matches(string term)
    {
        string path = term.TrimStart('-').Replace('/', '.');
        IEnumerable<string> parts =
            from start in Enumerable.Range(0, Keys.Length)
            from end in Enumerable.Range(start + 1, Keys.Length - start)
            select string.Join('.', Keys[start..end]);
        // Kubernetes abbreviates a kind such as PodDisruptionBudget to its initials.
        string initials = string.Concat(Keys[0].Where(char.IsAsciiLetterUpper));
        return parts.Contains(path, StringComparer.OrdinalIgnoreCase)
            || (
                Keys.Length > 1
                && initials.Length > 2
                && initials.Equals(path, StringComparison.OrdinalIgnoreCase)
            )
            || (
                Setting.Name.Any(char.IsUpper)
                && path.EndsWith("." + string.Join('.', Keys), StringComparison.Ordinal)
            );
    }

    /// <summary>Converts one of the product's values to the option's spelling.</summary>
    public string Convert(string value)
    {
        if (Setting.Values.FirstOrDefault(pair => IsSameValue(pair.Real, value)).Own is { } own)
        {
            return own;
        }

        if (Setting.Unit is null || !QuantityText.TryNumber(value, out decimal number))
        {
            return value;
        }

        return Setting.Unit == ProductSetting.Fraction && Math.Abs(number) < int.MaxValue
            ? (number * 100).ToString("0.##########", CultureInfo.InvariantCulture) + "%"
            : value + Setting.Unit;
    }

    /// <summary>Returns what to do instead if a special value is not modelled, and null for other values.</summary>
    public string? RefusalFor(string value) =>
        Setting.RefusedValues.FirstOrDefault(pair => IsSameValue(pair.Real, value)).Advice;

    /// <summary>Returns what to write in a scenario for the setting, or null if it is not modelled.</summary>
    /// <param name="value">The setting's value, or null to show a placeholder.</param>
    public string? AdviceFor(string? value)
    {
        if (Setting.Advice is { } advice)
        {
            return advice.Replace("VALUE", value ?? "N", StringComparison.Ordinal);
        }

        if (Setting.Option is not { } option)
        {
            return null;
        }

        string line = value is null ? "..." : Convert(value);
        string[] steps = option.Split('.');
        for (int index = steps.Length - 1; index >= 0; index--)
        {
            bool isList = steps[index].EndsWith("[]", StringComparison.Ordinal);
            line = isList ? $"{steps[index][..^2]}: [{line}]" : $"{steps[index]}: {line}";
            line = index > 0 ? $"{{{line}}}" : line;
        }

        return $"write '{line}'";
    }

    /// <summary>Describes where the option is written, such as "a workload".</summary>
    public string OwnerDescription =>
        Setting.Owner == ProductSetting.Workload ? "a workload" : $"a component of kind {Setting.Owner}";

    /// <summary>Compares a value with a listed one. Zero may have a unit of time, as in <c>0 ms</c>.</summary>
    private static bool IsSameValue(string listed, string value) =>
        listed.Equals(value, StringComparison.OrdinalIgnoreCase)
        || (
            listed == "0"
            && QuantityText.TryDuration(
                value.Replace(" ", "", StringComparison.Ordinal),
                out SimDuration duration,
                out _
            )
            && duration == SimDuration.Zero
        );

    private bool IsAmbiguous(string key) =>
        Product.Settings.Any(other =>
            other.Name != Setting.Name && other.Name.EndsWith('/' + key, StringComparison.Ordinal)
        );
}
