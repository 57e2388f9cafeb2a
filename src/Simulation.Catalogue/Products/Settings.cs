using Simulation.Components.Products;

namespace Simulation.Catalogue.Products;

/// <summary>Shorthand for the rows of the product tables.</summary>
internal static class Settings
{
    public const string Fraction = ProductSetting.Fraction;

    /// <summary>The longest duration, used for options that cannot be turned off.</summary>
    public const string MaxDuration = "36500d";

    /// <summary>
    /// Returns a copy that maps a special product value, such as 0 for "no limit", to a simlab value.
    /// </summary>
    public static ProductSetting WithSpecialValue(this ProductSetting setting, string real, string own) =>
        setting with
        {
            Values = [.. setting.Values, (real, own)],
        };

    /// <summary>Returns the setting with a special value that is not modelled.</summary>
    public static ProductSetting WithUnsupportedValue(
        this ProductSetting setting,
        string real,
        string advice
    ) => setting with { RefusedValues = [.. setting.RefusedValues, (real, advice)] };

    /// <summary>Returns a setting that means the same as an option.</summary>
    public static ProductSetting Equivalent(string name, string option, string? unit = null) =>
        new(name, option) { Unit = unit };

    /// <summary>Returns a setting that means the same as an option, given all of its modelled values.</summary>
    /// <remarks>Advice uses the first of several synonyms, so list the one that the vendor documents first.</remarks>
    public static ProductSetting Choice(
        string name,
        string option,
        params (string Real, string Own)[] values
    ) => new(name, option) { Values = values };

    /// <summary>
    /// Returns a setting that an option models with another meaning or form. If the meaning differs, the advice must
    /// state how.
    /// </summary>
    public static ProductSetting Approximate(string name, string option, string advice) =>
        new(name, option) { Advice = advice };

    /// <summary>Returns settings that no option models.</summary>
    public static IEnumerable<ProductSetting> NotModelled(params string[] names) =>
        names.Select(name => new ProductSetting(name, null));

    /// <summary>Assigns replication settings to both kinds that can run as a primary with standbys.</summary>
    public static IEnumerable<ProductSetting> OnStoreAndDatabase(IReadOnlyList<ProductSetting> settings) =>
        [.. WithOptionPrefix("kv-store", settings), .. WithOptionPrefix("database", settings)];

    /// <summary>Assigns settings to a component kind or to workloads, optionally below a common path.</summary>
    /// <param name="place">The owner, followed by the path if there is one: <c>cluster deployments.NAME</c>.</param>
    /// <param name="settings">The settings, with option paths relative to the place.</param>
    public static IEnumerable<ProductSetting> WithOptionPrefix(
        string place,
        IEnumerable<ProductSetting> settings
    )
    {
        string[] parts = place.Split(' ');
        return settings.Select(setting =>
            setting with
            {
                Owner = parts[0],
                Option = setting.Option is null ? null : string.Join('.', [.. parts[1..], setting.Option]),
            }
        );
    }
}
