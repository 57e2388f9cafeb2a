using Simulation.Language.Problems;

namespace Simulation.Scenarios.Settings;

/// <summary>Where the value of a setting comes from.</summary>
internal enum SettingSource
{
    /// <summary>A default of simlab.</summary>
    Default,

    /// <summary>The vendor's default for one of a product's own settings.</summary>
    VendorDefault,

    /// <summary>A generic key that a product derives from its own settings.</summary>
    Product,
    Written,
    Parameter,

    /// <summary>A change from outside the file.</summary>
    Change,
}

/// <summary>The component, workload or region that has a setting.</summary>
/// <param name="Section">The top-level key, which is <c>components</c>, <c>workload</c> or <c>topology</c>.</param>
/// <param name="Name">The name, or an empty string for the whole topology.</param>
internal sealed record SettingOwner(string Section, string Name);

/// <summary>An option that is in force in one matrix cell.</summary>
/// <param name="Path">The path with which a change sets the option.</param>
/// <param name="Value">The value in YAML, or a description of a default that the component works out itself.</param>
internal sealed record Setting(string Path, string Value, SettingSource Source)
{
    /// <summary>The product's name, or the written text that refers to a parameter. Otherwise empty.</summary>
    public string Origin { get; init; } = "";

    public SettingOwner Owner { get; init; } = new("", "");

    public string OwnerPath { get; init; } = "";

    /// <summary>The position of the written value, or null.</summary>
    public SourceSpan? Span { get; init; }

    public string Help { get; init; } = "";

    public ValueDomain Domain { get; init; } = new();

    /// <summary>Whether an engineer can choose the value. Otherwise it is a fact, such as the load.</summary>
    public bool IsDecision { get; init; }

    /// <summary>Whether a menu shows the setting first.</summary>
    public bool IsMain { get; init; }

    /// <summary>The <see cref="Kernel.Options.DecisionAttribute.Alternative"/> that applies, or null.</summary>
    public string? InsteadOfDefault { get; init; }

    /// <inheritdoc cref="Control.Removes"/>
    public IReadOnlyList<string> Removes { get; init; } = [];
}
