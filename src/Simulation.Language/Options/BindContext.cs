using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Options;

/// <summary>The settings and services that the options binder needs.</summary>
internal sealed record BindContext
{
    /// <summary>The list that receives errors and warnings.</summary>
    public required ProblemList Problems { get; init; }

    /// <summary>The parsers for quantities.</summary>
    public required QuantityParsers Quantities { get; init; }

    /// <summary>The kinds that a scenario can use.</summary>
    public required KindCatalog Kinds { get; init; }

    /// <summary>Additional validation for a bound record. Returns each error with its key.</summary>
    public Func<object, IEnumerable<(string Key, string Message)>> MisfitsOf { get; init; } = _ => [];

    /// <summary>Returns the calls of the function that <c>run</c> names. Null if there is no script.</summary>
    internal Func<IScriptedOptions, YamlScalar, IReadOnlyList<EndpointCall>>? BindRun { get; init; }

    /// <summary>Top-level keys of the map that the caller reads itself, such as <c>kind</c>.</summary>
    public IReadOnlyList<string> IgnoredKeys { get; init; } = [];

    /// <summary>The record that declares the <see cref="IgnoredKeys"/>, for suggestions, or null.</summary>
    public Type? SharedOptions { get; init; }

    /// <summary>Returns the declared names of a kind. If null, names are not validated.</summary>
    public Func<NameKind, IReadOnlyList<string>>? NamesOf { get; init; }

    /// <summary>The nodes that a fault may select besides those of the topology.</summary>
    internal IReadOnlyList<string> DeployedNodes { get; init; } = [];

    /// <summary>
    /// Reads a file beside the scenario, such as an empirical table; null when there is none.
    /// </summary>
    public Func<string, string?>? ReadFile { get; init; }

    /// <summary>Returns why <see cref="ReadFile"/> refused a path, or null if the file does not exist.</summary>
    internal Func<string, string?> FileRefusal { get; init; } = _ => null;

    /// <summary>The map's description in messages, such as <c>fault 'partition'</c>. Null omits it.</summary>
    public string? Owner { get; init; }

    /// <summary>The <c>simlab explain</c> topic that documents the map's keys, or null.</summary>
    public string? Topic { get; init; }
}
