using Simulation.Components;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Matrix;

/// <summary>
/// The block <c>designs:</c>, whose entries override parts of a scenario. Their names are the values of the matrix key
/// <c>design</c>.
/// </summary>
/// <param name="key">The key of the block.</param>
/// <param name="overlays">The overrides of each design.</param>
/// <param name="problems">The list that receives errors.</param>
internal sealed class Designs(YamlScalar key, YamlMap overlays, ProblemList problems)
{
    /// <summary>The key of the block.</summary>
    public const string Key = "designs";

    /// <summary>The name of the matrix key and parameter that selects a design.</summary>
    public const string Selector = "design";

    /// <summary>The description of the block in the schema and the reference.</summary>
    public const string Summary =
        "Named variants, each of which overrides any part of the scenario. They are the values of the matrix key "
        + "'design'. Maps are merged, and null removes a key. Another 'kind' or 'product' replaces a component. "
        + "List items are merged by 'name' or 'id'; to remove one, write the list as a map: faults: {cut: null}. "
        + "Other items are added to top-level lists such as 'expect', and replace nested lists.";

    private const string ParamsKey = "params";
    private const string MatrixKey = "matrix";

    /// <summary>The top-level keys that apply to all designs together.</summary>
    public static IReadOnlyList<string> SharedKeys { get; } =
    ["scenario", "name", "title", "description", "tags", "seed", "report", "extensions", MatrixKey, Key];

    /// <summary>The parameter that <c>--set</c> uses to select a design. Its empty value accepts any name.</summary>
    public Parameter Parameter =>
        new(Selector, key, new YamlScalar(key.Span, "", IsPlain: false), IsPinned: false);

    /// <summary>Whether a blank top-level key, such as <c>faults:</c>, removes the shared block.</summary>
    public bool RemovesBlankBlocks { get; set; }

    /// <summary>Whether a design with a blank top-level key has kept the shared block.</summary>
    public bool HasKeptBlankBlock { get; private set; }

    /// <summary>Returns the designs of a scenario, or null if it has no valid ones.</summary>
    public static Designs? Read(YamlMap scenario, IncludeResolver includes, ProblemList problems)
    {
        if (scenario.EntryOf(Key) is not { } block)
        {
            return null;
        }

        if (block.Value is not YamlMap { Entries.Count: > 0 } designs)
        {
            problems.Error(
                ProblemCode.WrongShape,
                block.Value.Span,
                $"'{Key}' needs a map with at least one design",
                "write designs: {small: {}, large: {components: {api: {replicas: 4}}}}"
            );
            return null;
        }

        if ((scenario[ParamsKey] as YamlMap)?.EntryOf(Selector) is { } parameter)
        {
            problems.Error(
                ProblemCode.DuplicateName,
                parameter.Key.Span,
                $"the parameter '{Selector}' is reserved in a scenario with '{Key}'",
                "rename it; ${design} is the name of the current design"
            );
        }

        YamlEntry[] entries =
        [
            .. designs.Entries.Select(one => one with { Value = ReadOverlay(one, includes, problems) }),
        ];
        return new Designs(block.Key, designs with { Entries = entries }, problems);
    }

    /// <summary>Returns the scenario with the designs as its first matrix key, unless the matrix lists them.</summary>
    public YamlMap AddToMatrix(YamlMap scenario)
    {
        scenario = scenario.With(key, overlays);
        YamlEntry? written = scenario.EntryOf(MatrixKey);
        YamlNode matrix = written?.Value is null or YamlScalar { IsNull: true }
            ? new YamlMap(key.Span, [])
            : written.Value;
        if (matrix is not YamlMap axes || axes[Selector] is not null)
        {
            return scenario;
        }

        YamlEntry axis = new(
            key with
            {
                Text = Selector,
            },
            new YamlList(key.Span, [.. overlays.Entries.Select(one => one.Key)])
        );
        return scenario.With(
            written?.Key ?? key with { Text = MatrixKey },
            axes with
            {
                Entries = [axis, .. axes.Entries],
            }
        );
    }

    /// <summary>Applies the design of a cell. Returns null if it names an unknown design.</summary>
    /// <param name="scenario">The scenario before parameter substitution.</param>
    /// <param name="parameters">The parameters, which include <see cref="Parameter"/>.</param>
    /// <param name="cell">The cell. It has the first design if it names none.</param>
    /// <param name="kinds">The known component kinds and products.</param>
    public (YamlMap Scenario, IReadOnlyList<Parameter> Parameters)? Apply(
        YamlMap scenario,
        IReadOnlyList<Parameter> parameters,
        MatrixCell cell,
        KindCatalog kinds
    )
    {
        Parameter selector = parameters.First(one => one.Name == Selector);
        YamlScalar name = selector.IsPinned ? selector.Value : cell[Selector] ?? overlays.Entries[0].Key;
        if (overlays[name.Text] is not YamlMap overlay)
        {
            problems.Error(
                ProblemCode.UnknownName,
                selector.IsPinned ? SourceSpan.OfFlag($"--set {Selector}={name.Text}") : name.Span,
                $"unknown design '{name.Text}'",
                Suggestion.DidYouMean(name.Text, overlays.Keys)
                    ?? "use one of " + string.Join(", ", overlays.Keys)
            );
            return null;
        }

        problems.Design = name.Text;
        Dictionary<string, YamlScalar> values = ReadParameters(overlay[ParamsKey], parameters, cell);
        values[Selector] = name;
        return (
            new DesignOverlay(kinds, problems).Apply(
                scenario.Without(Key),
                WithoutBlankBlocks(overlay.Without(ParamsKey), scenario)
            ),
            [
                .. parameters.Select(one =>
                    one.IsPinned ? one : one with { Value = values.GetValueOrDefault(one.Name, one.Value) }
                ),
            ]
        );
    }

    private static YamlMap ReadOverlay(YamlEntry design, IncludeResolver includes, ProblemList problems)
    {
        if (design.Value is not YamlMap written)
        {
            if (design.Value is not YamlScalar { IsNull: true })
            {
                problems.Error(
                    ProblemCode.WrongShape,
                    design.Value.Span,
                    $"design '{design.Key.Text}' must be a map, not {design.Value.Shape}",
                    "write the keys that it overrides, such as {components: {api: {replicas: 4}}}, or {} for none"
                );
            }

            return new YamlMap(design.Value.Span, []);
        }

        YamlMap overlay = includes.Resolve(written);
        foreach (YamlEntry shared in SharedKeys.Select(overlay.EntryOf).OfType<YamlEntry>())
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                shared.Key.Span,
                $"a design cannot override '{shared.Key.Text}', which applies to all designs",
                "move it to the top level"
            );
        }

        return overlay with
        {
            Entries = [.. overlay.Entries.Where(one => !SharedKeys.Contains(one.Key.Text))],
        };
    }

    /// <summary>Drops the keys whose content is missing, as when their only item is commented out.</summary>
    private YamlMap WithoutBlankBlocks(YamlMap overlay, YamlMap scenario)
    {
        foreach ((YamlScalar block, YamlNode value) in RemovesBlankBlocks ? [] : overlay.Entries)
        {
            if (value is YamlScalar { IsBlank: true } && scenario[block.Text] is not null)
            {
                problems.Warning(
                    ProblemCode.Ambiguous,
                    block.Span,
                    $"'{block.Text}' has no value, so the design keeps the shared '{block.Text}'",
                    $"delete the key, or write '{block.Text}: null' to remove the shared value"
                );
                overlay = overlay.Without(block.Text);
                HasKeptBlankBlock = true;
            }
        }

        return overlay;
    }

    /// <summary>Returns the parameter values that a design sets.</summary>
    private Dictionary<string, YamlScalar> ReadParameters(
        YamlNode? block,
        IReadOnlyList<Parameter> declared,
        MatrixCell cell
    )
    {
        Dictionary<string, YamlScalar> values = new(StringComparer.Ordinal);
        YamlMap owner = new(key.Span, block is null ? [] : [new(key with { Text = ParamsKey }, block)]);
        foreach (Parameter own in Parameter.Declared(owner, problems))
        {
            if (!declared.Any(one => one.Name == own.Name))
            {
                problems.Error(
                    ProblemCode.UnknownParameter,
                    own.Key.Span,
                    $"unknown parameter '{own.Name}'",
                    Suggestion.DidYouMean(own.Name, declared.Select(one => one.Name))
                        ?? "declare it in the top-level 'params'"
                );
            }
            else if (cell[own.Name] is not null)
            {
                problems.Error(
                    ProblemCode.DoesNotFit,
                    own.Key.Span,
                    $"a design cannot set '{own.Name}', because the matrix sets it",
                    "remove it here or from 'matrix'"
                );
            }

            values[own.Name] = own.Value;
        }

        return values;
    }
}
