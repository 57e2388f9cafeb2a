namespace Simulation.Components.Products;

/// <summary>A setting of a real product, and its relation to a scenario option.</summary>
/// <param name="Name">
/// The product's name for the setting. Slashes separate the keys of nested configuration, as in
/// <c>readinessProbe/periodSeconds</c>. A scenario may leave out leading keys.
/// </param>
/// <param name="Option">
/// The path of the option below <see cref="Owner"/>, as in the reference, such as
/// <c>deployments.NAME.probe.every</c>. Null if the setting is not modelled.
/// </param>
public sealed record ProductSetting(string Name, string? Option)
{
    /// <summary>The <see cref="Owner"/> of workload options.</summary>
    public const string Workload = "workload";

    /// <summary>The <see cref="Unit"/> of a setting whose value is a fraction of one.</summary>
    public const string Fraction = "fraction";

    /// <summary>The component kind that has the option, or <see cref="Workload"/>.</summary>
    public string Owner { get; init; } = "";

    /// <summary>The unit that the product implies for a plain number, such as <c>ms</c>, or null.</summary>
    public string? Unit { get; init; }

    /// <summary>The product's values with the option's spelling of each. A choice lists all of them.</summary>
    public IReadOnlyList<(string Real, string Own)> Values { get; init; } = [];

    /// <summary>The product's special values that are not modelled, each with what to do instead.</summary>
    public IReadOnlyList<(string Real, string Advice)> RefusedValues { get; init; } = [];

    /// <summary>
    /// What to write instead, if the setting does not mean the same as the option. <c>VALUE</c> is replaced by the
    /// setting's value.
    /// </summary>
    public string? Advice { get; init; }

    /// <summary>The value that describes what simlab always does. It is accepted despite the advice.</summary>
    public string? ImpliedValue { get; init; }

    /// <summary>
    /// The options beside <see cref="Option"/> that using this name also sets, unless the scenario sets them, so that
    /// the setting has the meaning it has in the product. An entry applies to one value, or to all if null.
    /// </summary>
    public IReadOnlyList<(string? When, string Key, string Value)> Implies { get; init; } = [];

    /// <summary>Whether a scenario may use the setting's name as a key.</summary>
    public bool IsAccepted => Option is not null && Advice is null;
}
