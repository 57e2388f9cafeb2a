using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Reads the block <c>workload:</c>.</summary>
internal sealed class WorkloadBinder(
    BindContext context,
    DeclaredNames names,
    IReadOnlyList<PlannedComponent> components,
    IReadOnlySet<string> misconnected
)
{
    private readonly ProblemList _problems = context.Problems;

    /// <summary>Returns the valid workloads and reports problems for the others.</summary>
    public IReadOnlyList<WorkloadOptions> Bind(YamlNode? block)
    {
        if (block is not YamlList list)
        {
            if (block is not null)
            {
                _problems.Error(
                    ProblemCode.WrongShape,
                    block.Span,
                    $"'workload' must be a list, not {block.Shape}",
                    "write a list of workloads"
                );
            }

            return [];
        }

        var workloads = new List<WorkloadOptions>();
        var shared = new SharedDataCheck(context, components);
        foreach (YamlNode item in list.Items)
        {
            if (BindItem(item) is not { } workload)
            {
                continue;
            }

            if (workloads.Exists(other => other.Name == workload.Name))
            {
                _problems.Error(
                    ProblemCode.DuplicateName,
                    ((YamlMap)item)["name"]!.Span,
                    $"duplicate workload name '{workload.Name}'"
                );
            }

            shared.Check(item.Span, workload);
            workloads.Add(workload);
        }

        return workloads;
    }

    private PlannedComponent? FindComponent(string name) => ComponentGraph.Find(components, name);

    private WorkloadOptions? BindItem(YamlNode item)
    {
        if (item is not YamlMap map)
        {
            _problems.Error(
                ProblemCode.WrongShape,
                item.Span,
                $"a workload must be a map, not {item.Shape}",
                "write {name: ..., ...}"
            );
            return null;
        }

        WorkloadOptions options = OptionsBinder.Bind<WorkloadOptions>(
            map,
            context with
            {
                Owner = "a workload",
                Topic = "workload",
                MisfitsOf = ValidateAgainstKind,
                NamesOf = ClientPlaceCheck.Check(map, names.ClientPlaces, context),
            },
            out bool isValid
        );
        if (map["target"] is YamlScalar target)
        {
            CheckTarget(target);
            options =
                isValid && ResolveRouter(options, target) is { } store
                    ? options with
                    {
                        Target = store,
                    }
                    : options;
        }

        CheckKeys(map, options.Keys);
        if (options.Run is not null)
        {
            ScriptedCallerCheck.CheckKeys(map, options.Keys.Preload, _problems);
            if (isValid && options.RunsOnce)
            {
                ScriptedCallerCheck.CheckJob(map, _problems);
            }

            return isValid ? options : null;
        }

        if (map["endpoint"] is YamlScalar { IsNull: false } endpoint && options.Target is not null)
        {
            EndpointCheck.CheckName(components, options.Target, endpoint, _problems);
        }

        CheckKind(map, options);
        CheckProducer(map, options);
        CheckProducerTimeout(map, options);
        return isValid ? options : null;
    }

    /// <summary>Returns an error for each option that the workload's kind does not support.</summary>
    private IEnumerable<(string Key, string Message)> ValidateAgainstKind(object options) =>
        options is WorkloadOptions { Run: null } workload
        && context.Kinds.FindWorkload(workload.Kind) is { } kind
            ? workload.MisfitsOf(kind)
            : [];

    private void CheckTarget(YamlScalar target)
    {
        // A missing or malformed 'components' block is reported on its own.
        if (names.AreComponentsKnown && !names.Components.Contains(target.Text, StringComparer.Ordinal))
        {
            _problems.Error(
                ProblemCode.UnknownName,
                target.Span,
                $"unknown component '{target.Text}'",
                names.Components.Count == 0
                    ? "add it under 'components', which is empty"
                    : Suggestion.DidYouMean(target.Text, names.Components)
            );
        }
    }

    /// <summary>Returns the store of the workload's keys if the target is a key router, and otherwise null.</summary>
    private string? ResolveRouter(WorkloadOptions options, YamlScalar target)
    {
        if (options.Run is not null && FindComponent(options.Target) is { Options: IKeyRoutes } router)
        {
            return router.Uses[0];
        }

        if (
            FindComponent(options.Target)?.Options is not IKeyRoutes routes
            || KeySpaceCheck.FindUnrouted(routes, options.Keys.Space) is not null
        )
        {
            return null;
        }

        IReadOnlyList<string> stores = routes.StoresOf(options.Keys.Space);
        if (stores.Count > 1)
        {
            _problems.Error(
                ProblemCode.DoesNotFit,
                target.Span,
                $"'{options.Target}' spreads the keys of '{options.Name}' over {string.Join(", ", stores)}, but a "
                    + "workload's clients connect to one store",
                $"target a service with 'calls: [{options.Target}]'"
            );
        }

        return stores[0];
    }

    private void CheckKind(YamlMap map, WorkloadOptions options)
    {
        YamlNode where = map["kind"] ?? map;
        if (context.Kinds.FindWorkload(options.Kind) is not { } kind)
        {
            _problems.Error(
                ProblemCode.UnknownKind,
                where.Span,
                $"unknown workload kind '{options.Kind}'",
                Suggestion.OrList(
                    options.Kind,
                    context.Kinds.Workloads.Select(known => known.Name),
                    "workloads"
                )
            );
        }
        else if (FindComponent(options.Target)?.Kind.Programs?.Server is { } server)
        {
            _problems.Error(
                ProblemCode.DoesNotFit,
                where.Span,
                $"'{options.Target}' is a real {server.Title} server, to which only applications can connect",
                $"target an application, or replace 'kind' with 'product: {server.Model}' to load a model"
            );
        }
        else if (FindComponent(options.Target) is { Options: IServesOnlyApplications } target)
        {
            _problems.Error(
                ProblemCode.DoesNotFit,
                where.Span,
                $"only applications can connect to '{options.Target}'",
                $"target an application, or load the model in 'simlab explain {target.Kind.Name}'"
            );
        }
        else if (!ActorCheck.Refuses(components, options, kind, map, _problems) && kind != LockWorkload.Kind)
        {
            CheckTargetSupportsKind(where, options, kind);
        }
    }

    private void CheckTargetSupportsKind(YamlNode where, WorkloadOptions options, WorkloadKind kind)
    {
        if (FindComponent(options.Target) is { } target && !AcceptsLanguageOf(kind, target))
        {
            _problems.Error(
                ProblemCode.DoesNotFit,
                where.Span,
                $"{target.Kind.Called} does not support a workload of kind '{kind.Name}'",
                (
                    kind.Language == ClientLanguage.Transactions && target.Options is IProductOptions
                        ? "use a database with 'isolation'; this one supports "
                        : "it supports "
                )
                    + string.Join(
                        ", ",
                        context
                            .Kinds.Workloads.Where(known =>
                                known != LockWorkload.Kind && AcceptsLanguageOf(known, target)
                            )
                            .Select(known => known.Name)
                    )
            );
        }
        else if (kind.AsksQueries && FindComponent(options.Target) is { } asked && !AnswersQueries(asked))
        {
            ReportNoQueries(asked, kind, where.Span);
        }
        else if (
            FindComponent(options.Target) is { Kind.IsSingleKeyOnly: true } one
            && !IsSingleKey(options, kind)
        )
        {
            _problems.Error(
                ProblemCode.DoesNotFit,
                where.Span,
                $"'{one.Name}' supports only single-key transactions, but those of '{kind.Name}' "
                    + "use several keys",
                "use kind: "
                    + string.Join(
                        ", ",
                        context.Kinds.Workloads.Where(known => known.AsksOneKey).Select(known => known.Name)
                    )
                    + "; or list-append or rw-register with max-txn-length: 1"
            );
        }
        else if (ReceiverOf(options) is { } serving && kind.Language == ClientLanguage.Keys)
        {
            CheckSupportedOperations(where, options, kind, serving);
        }
    }

    /// <summary>Returns the component that serves a workload's operations, or null if an endpoint does.</summary>
    private PlannedComponent? ReceiverOf(WorkloadOptions options) =>
        options.Endpoint is null ? FindComponent(options.Target)
        : ComponentGraph.ReceiverOf(components, options.Target, options.Endpoint) is { } name
            ? FindComponent(name)
        : null;

    /// <summary>A transactional database also accepts key-value operations, each as one transaction.</summary>
    private static bool AcceptsLanguageOf(WorkloadKind kind, PlannedComponent target) =>
        target.Language == kind.Language
        || (
            (target.Language, kind.Language) == (ClientLanguage.Transactions, ClientLanguage.Keys)
            && target.Kind.PossibleApis.Contains(ClientLanguage.Keys)
            && target.Kind.PossibleApis.Contains(ClientLanguage.Transactions)
        );

    private static bool IsSingleKey(WorkloadOptions options, WorkloadKind kind) =>
        kind.AsksOneKey
        || (options.MaxTxnLength == 1 && kind.Takes.Contains("max-txn-length", StringComparer.Ordinal));

    /// <summary>
    /// Reports an error if the target supports none of the operations. Partial support is only a warning,
    /// because the refusals may be intended.
    /// </summary>
    private void CheckSupportedOperations(
        YamlNode where,
        WorkloadOptions options,
        WorkloadKind kind,
        PlannedComponent target
    )
    {
        var loads = new WorkloadSupport(components, context.Kinds);
        IReadOnlyList<KvFunction> asked = kind.FunctionsOf(WorkloadPlanner.MixOf(options, kind));
        IReadOnlyList<KvFunction> unserved = loads.UnsupportedFunctions(target, asked);
        CheckRoutes(where, options, loads.FindRouteWithoutReads(target, asked.Except(unserved)));
        if (
            asked.Contains(KvFunction.Delete)
            && !misconnected.Contains(target.Name)
            && !loads.SupportsForEveryKey(target.Name, KvFunction.Delete)
        )
        {
            _problems.Error(
                ProblemCode.DoesNotFit,
                where.Span,
                $"'{options.Name}' sends deletes, but '{target.Name}' or a component behind it cannot delete keys",
                "remove 'delete' from 'mix', or keep the keys as registers in a kv-store or a database"
            );
            return;
        }

        if (unserved.Count == 0 || misconnected.Contains(target.Name))
        {
            return;
        }

        string suggestion = loads.SuggestAlternatives(target, kind);
        if (unserved.Any(KvFunctions.IsRead) && loads.FindWriteOnlyEnd(target) is { } broker)
        {
            _problems.Error(
                ProblemCode.DoesNotFit,
                where.Span,
                $"'{options.Name}' sends reads to '{target.Name}', but '{broker.Name}' accepts only writes",
                "use a register workload with 'mix: {read: 0%, write: 100%}', or serve reads from a database "
                    + $"through a derived-store with 'sink: {broker.Name}' and 'reads: source'"
            );
        }
        else if (unserved.Count == asked.Count)
        {
            _problems.Error(
                ProblemCode.DoesNotFit,
                where.Span,
                $"'{target.Name}' supports none of the operations of a workload of kind '{kind.Name}'",
                suggestion
            );
        }
        else
        {
            string refused = string.Join(" and ", unserved.Select(KvFunctions.NameOf));
            _problems.Warning(
                ProblemCode.DoesNotFit,
                where.Span,
                $"'{target.Name}' will refuse every '{refused}' that '{options.Name}' sends",
                suggestion
            );
        }
    }

    /// <summary>Warns about a gateway route that refuses the workload's reads, if there is one.</summary>
    private void CheckRoutes(YamlNode where, WorkloadOptions options, (string, string)? route)
    {
        if (route is var (gateway, backend))
        {
            _problems.Warning(
                ProblemCode.DoesNotFit,
                where.Span,
                $"'{options.Name}' sends reads, but '{gateway}' routes some keys to '{backend}', which will "
                    + "refuse every read of those keys",
                "remove the reads from the workload's 'mix', or route those keys to a component that serves them"
            );
        }
    }

    /// <summary>Reports a 'timeout' on a workload of producers, which have their own timeouts.</summary>
    private void CheckProducerTimeout(YamlMap map, WorkloadOptions options)
    {
        if (
            map.EntryOf("timeout") is { } entry
            && context.Kinds.FindWorkload(options.Kind)?.Language == ClientLanguage.Messages
        )
        {
            _problems.Error(
                ProblemCode.DoesNotFit,
                entry.Key.Span,
                $"a workload of kind '{options.Kind}' does not support 'timeout'",
                $"set the delivery timeout with 'producer: {{timeout: {options.Timeout}, attempt-timeout: ...}}'"
            );
        }
    }

    /// <summary>Reports producer options that the target broker does not support.</summary>
    private void CheckProducer(YamlMap map, WorkloadOptions options)
    {
        if (
            map["producer"] is not YamlMap written
            || options.Producer is not { } producer
            || FindComponent(options.Target) is not { } target
        )
        {
            return;
        }

        foreach ((string key, string message) in target.Kind.CheckProducer(target.Options, producer))
        {
            if (written.EntryOf(key) is { } entry)
            {
                _problems.Error(ProblemCode.DoesNotFit, entry.Key.Span, $"'{target.Name}' {message}");
            }
        }
    }

    private void CheckKeys(YamlMap map, KeyOptions keys)
    {
        YamlNode? written = (map["keys"] as YamlMap)?["pick"];
        string pick = (written as YamlScalar)?.Text ?? keys.Pick;
        if (KeyPickText.Parse(pick, keys.Count, out string problem) is null)
        {
            _problems.Error(
                ProblemCode.Quantity,
                (written ?? map).Span,
                problem,
                KeyPickText.SuggestionFor(pick)
            );
        }
    }

    private static bool AnswersQueries(PlannedComponent target) =>
        target.Kind.SupportsQueries(target.Options)
        && target.Kind.Abilities(target.Options)?.HasFlag(StoreAbilities.Queries) != false;

    /// <summary>Reports an error, or a warning if the target accepts the workload and then fails its queries.</summary>
    private void ReportNoQueries(PlannedComponent target, WorkloadKind kind, SourceSpan span) =>
        _problems.Add(
            new Problem(
                span,
                ProblemCode.DoesNotFit,
                target.Kind.SupportsQueries(target.Options) ? ProblemSeverity.Warning : ProblemSeverity.Error,
                $"'{target.Name}' does not support queries, which a workload of kind '{kind.Name}' needs",
                "target a database that has an 'index'"
            )
        );
}
