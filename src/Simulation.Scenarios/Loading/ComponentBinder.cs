using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Products;
using Simulation.Components.Workloads;
using Simulation.Language.Format;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Reads the block <c>components:</c>.</summary>
internal sealed class ComponentBinder(BindContext context)
{
    private readonly ProblemList _problems = context.Problems;

    /// <summary>The components that support no operation because of a connection error.</summary>
    public HashSet<string> Misconnected { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether an invalid component was left out. An earlier step may have reported its error.</summary>
    public bool HasInvalid { get; private set; }

    /// <summary>Returns the valid components and reports problems for the others.</summary>
    public IReadOnlyList<PlannedComponent> Bind(YamlNode? block)
    {
        if (block is not YamlMap map)
        {
            if (block is not null)
            {
                _problems.Error(
                    ProblemCode.WrongShape,
                    block.Span,
                    $"'components' must be a map, not {block.Shape}",
                    "write name: {kind: ...}"
                );
            }

            return [];
        }

        List<PlannedComponent> written = [.. map.Entries.Select(Bind).OfType<PlannedComponent>()];
        List<PlannedComponent> components = [.. written.SelectMany(WithParts)];
        HasInvalid = written.Count < map.Entries.Count;
        if (components.Count > ScenarioLimits.Components.Most)
        {
            return components;
        }

        if (HasInvalid)
        {
            // Connections are not checked yet, so the cause of an unusable service would be missing from an error.
            Misconnected.UnionWith(
                components
                    .Where(one => one.Kind.CallsPerRequest(one.Options).Count > 0)
                    .Select(one => one.Name)
                    .Where(new WorkloadSupport(components, context.Kinds).SupportsNothing)
            );
            return components;
        }

        CheckNames(components, map);
        CheckFlows(components, map);
        CheckUses(components, map);
        CheckConflicts(components, map);
        new EndpointCheck(components, map, new WorkloadSupport(components, context.Kinds), _problems).Check();
        return OrderByDependency(components, map);
    }

    /// <summary>Returns the components without checking their connections, or null if any is invalid.</summary>
    public IReadOnlyList<PlannedComponent>? BindUnconnected(YamlMap map)
    {
        PlannedComponent[] written = [.. map.Entries.Select(Bind).OfType<PlannedComponent>()];
        return written.Length < map.Entries.Count ? null : [.. written.SelectMany(WithParts)];
    }

    /// <summary>Returns a component followed by its subcomponents.</summary>
    private static IEnumerable<PlannedComponent> WithParts(PlannedComponent whole) =>
        whole
            .Kind.Subcomponents(whole.Options)
            .Select(part => new PlannedComponent($"{whole.Name}.{part.Name}", part.Kind, part.Options)
            {
                Parent = whole.Name,
            })
            .Prepend(whole);

    /// <summary>Returns a component's source position. A subcomponent has the position of its parent.</summary>
    private static SourceSpan SpanOf(string name, YamlMap map) =>
        (map.EntryOf(name) ?? map.EntryOf(name[..name.LastIndexOf('.')]))!.Key.Span;

    /// <summary>Reports components whose name collides with that of a subcomponent.</summary>
    private void CheckNames(List<PlannedComponent> components, YamlMap map)
    {
        foreach (IGrouping<string, PlannedComponent> same in components.GroupBy(one => one.Name))
        {
            if (same.Skip(1).Any())
            {
                _problems.Error(
                    ProblemCode.DuplicateName,
                    SpanOf(same.Key, map),
                    $"duplicate component name '{same.Key}'"
                );
            }
        }
    }

    /// <summary>Reports write flows that the audit cannot follow, which only an extension can declare.</summary>
    private void CheckFlows(List<PlannedComponent> components, YamlMap map)
    {
        foreach (PlannedComponent owner in components)
        {
            IEnumerable<string> strangers = owner
                .Kind.WriteFlows(owner.Options, owner.Name)
                .SelectMany(flow => new[] { flow.From == owner.Name ? null : flow.From, flow.To })
                .OfType<string>()
                .Except(owner.Uses, StringComparer.Ordinal);
            foreach (string name in strangers)
            {
                _problems.Error(
                    ProblemCode.DoesNotFit,
                    SpanOf(owner.Name, map),
                    $"a write flow of '{owner.Name}' names '{name}', which is not one of its dependencies",
                    $"make 'Dependencies' of the kind '{owner.Kind.Name}' return every component in its 'WriteFlows'"
                );
            }
        }
    }

    /// <summary>Reports dependencies that do not support the requests of their callers.</summary>
    private void CheckUses(List<PlannedComponent> components, YamlMap map)
    {
        ILookup<string, PlannedComponent> byName = components.ToLookup(
            one => one.Name,
            StringComparer.Ordinal
        );
        var support = new WorkloadSupport(components, context.Kinds);
        List<(string Caller, string Callee, ConnectionProblem Problem)> found = [];
        foreach (PlannedComponent caller in components)
        {
            foreach (PlannedComponent callee in caller.Uses.Distinct().SelectMany(name => byName[name]))
            {
                ClientLanguage language = caller.Kind.RequiredApi(caller.Options, callee.Name);
                if (callee.Language != language && !HasOtherProtocolFor(caller, callee))
                {
                    _problems.Error(
                        ProblemCode.DoesNotFit,
                        SpanOf(caller.Name, map),
                        $"'{callee.Name}' accepts {DescribeProtocol(callee.Language)}, but {caller.Kind.Called} "
                            + $"sends {DescribeProtocol(language)}",
                        SuggestTarget(language, callee)
                    );
                    continue;
                }

                if (FindMisfit(caller, callee) is { } error)
                {
                    _problems.Error(ProblemCode.DoesNotFit, SpanOf(caller.Name, map), error);
                    continue;
                }

                var called = new CalledComponent(
                    callee.Name,
                    callee.Options,
                    function => support.Supports(callee.Name, function),
                    () => ComponentGraph.StoresWrittenBy(components, callee.Name).Count > 0
                )
                {
                    ServesEveryKey = function => support.SupportsForEveryKey(callee.Name, function),
                    HasOwnClientByName = name => byName[name].Any(other => other.HasOwnClient),
                };
                if (caller.Kind.CheckConnection(caller.Options, called) is { } problem)
                {
                    found.Add((caller.Name, callee.Name, problem));
                }
            }
        }

        ReportRootCauses(found, support, map);
    }

    private static string? FindMisfit(PlannedComponent caller, PlannedComponent callee) =>
        callee.Options is IKeyRoutes && !caller.Kind.UsesClient(caller.Options, callee.Name)
            ? $"{caller.Kind.Called} cannot use '{callee.Name}' here, because it has no process: name one of its "
                + $"stores, or a service with 'calls: [{callee.Name}]'"
            : caller.Kind.CheckDependency(caller.Options, callee.Name, callee.Options);

    private static bool HasOtherProtocolFor(PlannedComponent caller, PlannedComponent callee) =>
        (
            caller.Kind.UsesClient(caller.Options, callee.Name)
            && callee.Kind.AcceptedCalls(callee.Options) != CallKinds.None
        ) || caller.Kind.AlternativeApis(caller.Options, callee.Name).Contains(callee.Language);

    /// <summary>Reports connection problems, except those that follow from an error in the callee.</summary>
    private void ReportRootCauses(
        List<(string Caller, string Callee, ConnectionProblem Problem)> found,
        WorkloadSupport support,
        YamlMap map
    )
    {
        Misconnected.UnionWith(
            found
                .Where(one => !one.Problem.IsWarning)
                .Select(one => one.Caller)
                .Where(support.SupportsNothing)
        );
        foreach (
            (string caller, _, ConnectionProblem problem) in found.Where(one =>
                !Misconnected.Contains(one.Callee)
            )
        )
        {
            Report(problem, caller, map);
        }
    }

    private void Report(ConnectionProblem problem, string caller, YamlMap map) =>
        _problems.Add(
            new Problem(
                (map[caller] as YamlMap)?.EntryOf(problem.Key)?.Key.Span ?? SpanOf(caller, map),
                ProblemCode.DoesNotFit,
                problem.IsWarning ? ProblemSeverity.Warning : ProblemSeverity.Error,
                problem.Message,
                problem.Suggestion
            )
        );

    /// <summary>Reports components of the same kind that conflict with each other.</summary>
    private void CheckConflicts(List<PlannedComponent> components, YamlMap map)
    {
        foreach (IGrouping<string, PlannedComponent> sameKind in components.GroupBy(one => one.Kind.Name))
        {
            List<object> earlier = [];
            foreach (PlannedComponent later in sameKind)
            {
                string? error = null;
                for (int index = 0; index < earlier.Count && error is null; index++)
                {
                    error = later.Kind.CheckConflict(earlier[index], later.Options);
                }

                if (error is not null)
                {
                    _problems.Error(ProblemCode.DoesNotFit, SpanOf(later.Name, map), error);
                }

                earlier.Add(later.Options);
            }
        }
    }

    private static string SuggestTarget(ClientLanguage needed, PlannedComponent callee) =>
        needed switch
        {
            ClientLanguage.Transactions => "name a database with 'isolation'",
            ClientLanguage.Messages => "name a message broker",
            _ when callee.Kind.AcceptedCalls(callee.Options) == CallKinds.None =>
                "name a key-value store or a service",
            _ => $"name a key-value store, or a service with 'calls: [{callee.Name}]'",
        };

    private static string DescribeProtocol(ClientLanguage language) =>
        language switch
        {
            ClientLanguage.Keys => "operations on single keys",
            ClientLanguage.Transactions => "transactions",
            ClientLanguage.Messages => "messages",
        };

    /// <summary>Sorts components after their dependencies, and otherwise keeps the file order.</summary>
    private List<PlannedComponent> OrderByDependency(List<PlannedComponent> components, YamlMap map)
    {
        var sorted = DependencyOrder.Of([
            .. components.Select(component =>
                (
                    component.Name,
                    component.Endpoints.Count == 0
                        ? component.Uses
                        : ComponentGraph.DataSourcesOf(components, component)
                )
            ),
        ]);
        if (sorted.Cycle is not [int first, ..])
        {
            return [.. sorted.Order.Select(index => components[index])];
        }

        string cycle = string.Join(
            " -> ",
            sorted.Cycle.Append(first).Select(index => components[index].Name)
        );
        _problems.Error(
            ProblemCode.DoesNotFit,
            SpanOf(components[first].Name, map),
            $"components depend on each other in a cycle: {cycle}",
            "remove one of these references"
        );
        return components;
    }

    private PlannedComponent? Bind(YamlEntry entry)
    {
        string name = entry.Key.Text;
        if (entry.Value is not YamlMap written)
        {
            _problems.Error(
                ProblemCode.WrongShape,
                entry.Value.Span,
                $"component '{name}' must be a map, not {entry.Value.Shape}",
                "write {kind: ...}"
            );
            return null;
        }

        NamedProduct? product = NamedProduct.Of(written, context.Kinds);
        if (product is null && written[NamedProduct.Key] is not null)
        {
            // ProductCheck has reported the name or the kind.
            return null;
        }

        YamlMap map = KindKey.CorrectMisspelling(
            written,
            "kind",
            context.Kinds.Components.Select(known => known.OptionsType),
            _problems
        );
        if (map["kind"] is not YamlScalar kindName)
        {
            _problems.Error(
                ProblemCode.MissingKey,
                entry.Key.Span,
                $"component '{name}' needs a 'kind'",
                SuggestProductKey(map)
            );
            return null;
        }

        if (context.Kinds.FindComponent(kindName.Text) is not { } kind)
        {
            ReportUnknownKind(kindName);
            return null;
        }

        object? options = OptionsBinder.Bind(
            product?.WithoutSettings(map) ?? map,
            kind.OptionsType,
            context with
            {
                IgnoredKeys = product is null
                    ? ["kind"]
                    : ["kind", NamedProduct.Key, .. product.Model.Settings.Select(setting => setting.Name)],
                Owner = kind.Called,
                Topic = product?.Model.Name ?? kind.Name,
            },
            product?.InitialOptions(map)
        );
        return options is null ? null : new PlannedComponent(name, kind, options);
    }

    private static string? SuggestProductKey(YamlMap component) =>
        component.Keys.FirstOrDefault(key => Suggestion.Nearest(key, [NamedProduct.Key]) is not null)
            is { } written
            ? $"or write '{NamedProduct.Key}' instead of '{written}'"
            : null;

    private void ReportUnknownKind(YamlScalar name)
    {
        string message = $"unknown component kind '{name.Text}'";
        if (context.Kinds.FindModel(name.Text) is not null)
        {
            _problems.Error(
                ProblemCode.UnknownKind,
                name.Span,
                message,
                $"write 'product: {name.Text}' instead"
            );
            return;
        }

        Product? product = context.Kinds.Products.FirstOrDefault(product =>
            product.Keywords.Contains(name.Text, StringComparer.OrdinalIgnoreCase)
        );
        string suggestion = product is null
            ? Suggestion.OrList(name.Text, context.Kinds.Components.Select(kind => kind.Name), "components")
            : $"model {product.Name} as in 'simlab explain {product.Keywords[0]}'";
        if (
            product?.Keywords.FirstOrDefault(word =>
                context.Kinds.FindComponent(word)?.Programs is not null
            ) is
            { } real
        )
        {
            suggestion += $", or write 'kind: {real}' to run the real server";
        }

        _problems.Add(
            new Problem(name.Span, ProblemCode.UnknownKind, ProblemSeverity.Error, message, suggestion)
            {
                Example = product?.Example,
            }
        );
    }
}
