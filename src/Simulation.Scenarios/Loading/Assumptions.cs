using System.Text.Json;
using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Results.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Validates the entries of <c>assumptions:</c> and applies their alternatives.</summary>
internal static class Assumptions
{
    /// <summary>The top-level key.</summary>
    public const string Key = "assumptions";

    private const string ComponentsPrefix = "components.";

    private static readonly string[] Sections = ["components", "workload", "topology"];

    /// <summary>Returns the scenario with the given alternatives applied, and without its assumptions.</summary>
    public static ScenarioDocument WithAlternatives(
        this ScenarioDocument scenario,
        IEnumerable<AssumptionOptions> assumptions
    ) =>
        assumptions
            .Where(one => one.Alternative is not null)
            .Aggregate(scenario.Without(Key), (changed, one) =>
                changed.With(
                    one.Path!,
                    NodeOf(one.Path!, new(changed.Root.Span, one.Alternative!, IsPlain: true))
                )
            );

    /// <summary>Returns the assumptions of a scenario in the form that reports show.</summary>
    public static IReadOnlyList<AssumptionOutcome> OutcomesOf(ScenarioCell cell) => OutcomesOf(cell, []);

    /// <summary>Returns the assumptions of a scenario and of its components in the form that reports show.</summary>
    public static IReadOnlyList<AssumptionOutcome> OutcomesOf(
        ScenarioCell cell,
        IEnumerable<ModelAssumption> ofComponents
    ) =>
        [
            .. cell.Options.Assumptions.Select(one =>
                ToOutcome(one) with
                {
                    NeedsFault = true,
                    Component = ComponentOf(one, cell),
                }
            ),
            .. ofComponents.Select(one =>
                ToOutcome(new() { Id = one.Id, Reason = one.Reason }) with
                {
                    NeedsFault = one.Component is not null,
                    Component = one.Component,
                    Count = one.Count,
                    Phrase = one.Phrase,
                }
            ),
        ];

    /// <summary>
    /// Returns whether an importer chose which processes share a node. Imported files record that only as these
    /// entries, whose wording is therefore part of the format.
    /// </summary>
    public static bool IsImported(this ScenarioCell cell) =>
        cell.Options.Assumptions.Any(one =>
            one.Marks == AssumptionMark.Location
            || (
                one is { Id: "A6", Path: null }
                && one.Reason.StartsWith("Start-up time, placement", StringComparison.Ordinal)
            )
            || (
                one is { Id: "A1", Path: null }
                && one.Reason.Contains("its own node, keeps its", StringComparison.Ordinal)
            )
        );

    /// <summary>Returns an alternative as YAML. The option is a string, so a list of places is quoted.</summary>
    private static YamlNode NodeOf(string path, YamlScalar alternative) =>
        path.EndsWith(".runs-on", StringComparison.Ordinal) && alternative.Text is ['[', .. var places, ']']
            ? new YamlList(
                alternative.Span,
                [
                    .. places
                        .Split(',', StringSplitOptions.TrimEntries)
                        .Select(place => alternative with { Text = place }),
                ]
            )
            : alternative;

    private static AssumptionOutcome ToOutcome(AssumptionOptions one) =>
        new(
            one.Id,
            one.Reason,
            one.Path,
            one.Value,
            one.Alternative,
            JsonNamingPolicy.KebabCaseLower.ConvertName(one.Marks.ToString()),
            one.Workloads
        );

    /// <summary>Returns the component or deployment that an assumption's path lies in, or null.</summary>
    public static string? ComponentOf(AssumptionOptions assumption, ScenarioCell cell) =>
        cell
            .Components.SelectMany(PathsOf)
            .Where(one => $"{assumption.Path}.".StartsWith($"{one.Path}.", StringComparison.Ordinal))
            .OrderByDescending(one => one.Path.Length)
            .Select(one => one.Name)
            .FirstOrDefault();

    /// <summary>Returns the assumptions that mark an application as unknown, because a dependency is missing.</summary>
    public static IEnumerable<(string Component, AssumptionOptions Assumption)> OfIncompleteApplications(
        ScenarioCell cell
    ) =>
        from assumption in cell.Options.Assumptions
        where assumption.Marks == AssumptionMark.Unknown
        let name = ComponentOf(assumption, cell)
        where name is not null && ComponentGraph.Find(cell.Components, name)?.Kind.Programs is not null
        select (name, assumption);

    /// <summary>Returns whether an assumption affects the results of a workload.</summary>
    public static bool Affects(AssumptionOptions assumption, ScenarioCell cell, string workload)
    {
        if (assumption.Workloads.Count > 0)
        {
            return assumption.Workloads.Contains(workload, StringComparer.Ordinal);
        }

        if (ComponentOf(assumption, cell) is not { } component)
        {
            return true;
        }

        WorkloadOptions options = cell.Workloads.First(one => one.Name == workload);
        return assumption.Path!.Split(".endpoints.", 2) is [_, string belowEndpoints]
            ? WorkloadReach.Of(cell, options).Contains((component, belowEndpoints.Split('.')[0]))
            : WorkloadReach.Includes(cell, options, component);
    }

    /// <summary>Reports unknown workloads and paths, outdated values and invalid alternatives.</summary>
    /// <param name="root">The scenario after parameter substitution.</param>
    /// <param name="cell">The bound scenario.</param>
    /// <param name="context">The context in which the scenario was bound.</param>
    /// <param name="bind">Binds another version of the scenario, and reports its problems to a context.</param>
    public static void Check(
        YamlMap root,
        ScenarioCell cell,
        BindContext context,
        Action<YamlMap, BindContext> bind
    )
    {
        if (root[Key] is not YamlList list)
        {
            return;
        }

        ScenarioDocument written = new(root);
        ScenarioDocument changed = written;
        foreach (YamlMap entry in list.Items.OfType<YamlMap>())
        {
            CheckWorkloads(entry, cell, context.Problems);
            CheckArbiter(entry, cell, context.Problems);
            if (
                entry["path"] is not YamlScalar { IsNull: false } path
                || !CheckPath(changed, path, context.Problems)
            )
            {
                continue;
            }

            CheckValue(written, path.Text, entry["value"] as YamlScalar, context.Problems);
            if (
                entry["alternative"] is YamlScalar { IsNull: false } alternative
                && !IsOfProduct(root, path, context)
            )
            {
                changed = changed.With(path.Text, NodeOf(path.Text, alternative));
            }
        }

        if (!ReferenceEquals(changed, written))
        {
            ProblemList found = new();
            bind(changed.Root, context with { Problems = found });
            foreach (Problem error in found.Sorted().Where(one => one.Severity == ProblemSeverity.Error))
            {
                context.Problems.Add(
                    error with
                    {
                        Message = $"with the alternatives under '{Key}', {error.Message}",
                    }
                );
            }
        }
    }

    /// <summary>Returns the name and path of a component and of each of its parts.</summary>
    public static IEnumerable<(string Name, string Path)> PathsOf(PlannedComponent component)
    {
        string path = ComponentsPrefix + component.Name;
        yield return (component.Name, path);
        foreach (ComponentPiece part in component.Kind.Subcomponents(component.Options))
        {
            yield return (
                $"{component.Name}.{part.Name}",
                $"{path}.{component.Kind.SubcomponentsKey}.{part.Name}"
            );
        }
    }

    /// <summary>Reports a product or its setting, whose alternative would not change the expanded keys.</summary>
    private static bool IsOfProduct(YamlMap root, YamlScalar path, BindContext context)
    {
        if (
            path.Text.Split('.') is not ["components", string name, string key, ..]
            || (root["components"] as YamlMap)?[name] is not YamlMap component
            || NamedProduct.Of(component, context.Kinds) is not { } product
            || (key != product.Entry.Key.Text && product.Model.Settings.All(setting => setting.Name != key))
        )
        {
            return false;
        }

        context.Problems.Error(
            ProblemCode.DoesNotFit,
            path.Span,
            $"'{key}' stands for several keys, so it cannot have an alternative",
            "name one of the keys in 'simlab validate --resolved', or compare the values in a matrix"
        );
        return true;
    }

    private static void CheckWorkloads(YamlMap entry, ScenarioCell cell, ProblemList problems)
    {
        string[] known = [.. cell.Workloads.Select(workload => workload.Name)];
        YamlNode?[] named = entry["workloads"] is YamlList list ? [.. list.Items] : [entry["workloads"]];
        foreach (YamlScalar name in named.OfType<YamlScalar>())
        {
            if (!name.IsNull && !known.Contains(name.Text, StringComparer.Ordinal))
            {
                problems.Error(
                    ProblemCode.UnknownName,
                    name.Span,
                    $"unknown workload '{name.Text}'",
                    Suggestion.DidYouMean(name.Text, known)
                );
            }
        }
    }

    private static void CheckArbiter(YamlMap entry, ScenarioCell cell, ProblemList problems)
    {
        string[] known = [.. cell.Components.Select(component => component.Name)];
        if (
            entry["marks"] is YamlScalar mark
            && mark.Text.Equals(nameof(AssumptionMark.Arbiter), StringComparison.OrdinalIgnoreCase)
            && entry["value"] is YamlScalar name
            && !known.Contains(name.Text, StringComparer.Ordinal)
        )
        {
            problems.Error(
                ProblemCode.UnknownName,
                name.Span,
                $"unknown component '{name.Text}'",
                Suggestion.DidYouMean(name.Text, known)
            );
        }
    }

    /// <summary>Checks that a path leads to a key. The key may be absent, because it may have its default.</summary>
    private static bool CheckPath(ScenarioDocument scenario, YamlScalar path, ProblemList problems)
    {
        string[] keys = path.Text.Split('.');
        if (keys.Length < 2 || keys.Contains("") || !Sections.Contains(keys[0], StringComparer.Ordinal))
        {
            problems.Error(
                ProblemCode.UnknownName,
                path.Span,
                $"'{path.Text}' is not the path of a key under {string.Join(", ", Sections)}",
                "write a path such as components.web.workers"
            );
            return false;
        }

        (YamlNode parent, string remainder) = scenario.Deepest(path.Text);
        if (
            remainder.Length == 0
            || (parent is YamlMap && !ReferenceEquals(parent, scenario.Root["components"]))
        )
        {
            return true;
        }

        string missing = remainder.Split('.')[0];
        problems.Error(
            ProblemCode.UnknownName,
            path.Span,
            $"'{path.Text[..^(remainder.Length + 1)]}' has no entry '{missing}'",
            parent is YamlMap map ? Suggestion.DidYouMean(missing, map.Keys)
                : parent is YamlList ? "select a list item by its name, its id or its zero-based index"
                : null
        );
        return false;
    }

    private static void CheckValue(
        ScenarioDocument scenario,
        string path,
        YamlScalar? value,
        ProblemList problems
    )
    {
        if (value is not null && scenario.TextAt(path) is { } actual && actual != value.Text)
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                value.Span,
                $"the assumed value is '{value.Text}', but '{path}' is '{actual}'",
                "update the assumption, or remove it if the value is now known"
            );
        }
    }
}
