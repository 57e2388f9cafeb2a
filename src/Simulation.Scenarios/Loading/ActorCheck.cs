using Simulation.Components.Calls;
using Simulation.Components.Scripts;
using Simulation.Components.Workloads;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Reports what a script's class cannot do as a component of kind <c>actors</c>.</summary>
internal static class ActorCheck
{
    /// <summary>Checks that <c>run</c> names a usable class for actors.</summary>
    public static void CheckClass(
        ScriptClass? type,
        YamlScalar run,
        LoadedScript script,
        ProblemList problems
    )
    {
        if (type is null)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                run.Span,
                $"'{run.Text}' is not a class",
                $"write 'export class {run.Text} {{ ... }}'"
            );

            return;
        }

        if (type.UnknownBase is { } site)
        {
            problems.Error(
                ProblemCode.Script,
                script.SpanOf(site),
                "the methods of this base class are not known before the run",
                "extend a class that the script declares"
            );
        }

        foreach (
            ClassMethod method in type.Methods.IntersectBy(
                ScriptClass.ReservedNames,
                one => one.Name,
                StringComparer.Ordinal
            )
        )
        {
            problems.Error(
                ProblemCode.Script,
                script.SpanOf(method.Site),
                $"a public method cannot be named '{method.Name}', because a replica's object uses that name",
                $"rename it, or make it private as #{method.Name}"
            );
        }
    }

    /// <summary>Checks the uses of <c>self</c> in a cell that has actors.</summary>
    /// <param name="functions">The functions that the cell runs outside its replicas.</param>
    public static void CheckSelf(
        IEnumerable<string> classes,
        IEnumerable<string> functions,
        LoadedScript script,
        ProblemList problems
    )
    {
        foreach (ScriptUse use in script.UsesOf(functions).Where(use => use.Name == ScriptClass.Self))
        {
            problems.Error(
                ProblemCode.Script,
                script.SpanOf(use.Site),
                "only a replica has 'self', but a function outside the class uses it",
                "write COMPONENT.replicas in that function"
            );
        }

        foreach (ScriptUse use in script.UsesOf(classes).Where(use => use.Name == ScriptClass.Self))
        {
            if (use.Member is { } member && !ScriptClass.SelfMembers.Contains(member, StringComparer.Ordinal))
            {
                problems.Error(
                    ProblemCode.Script,
                    script.SpanOf(use.Site),
                    $"'self' has no member '{member}'",
                    Suggestion.DidYouMean(member, ScriptClass.SelfMembers)
                        ?? $"write this.{member}, or use one of {string.Join(", ", ScriptClass.SelfMembers)}"
                );
            }
        }
    }

    /// <summary>Reports why a class cannot serve a workload. Returns false if it can.</summary>
    public static bool Refuses(
        IReadOnlyList<PlannedComponent> components,
        WorkloadOptions workload,
        WorkloadKind kind,
        YamlMap written,
        ProblemList problems
    )
    {
        object? OptionsOf(string name) => ComponentGraph.Find(components, name)?.Options;
        return components.Any(one => one.Options is ActorOptions)
            && OptionsOf(workload.Target) is not null
            && ComponentGraph.PrimaryStoreOf(components, workload.Target, workload.Endpoint) is { } store
            && ((OptionsOf(store) as IKeyRoutes)?.StoresOf(workload.Keys.Space) ?? [store]).Any(name =>
                OptionsOf(name) is ActorOptions { Code.Count: > 0 } actors
                && Refuses(actors, workload, kind, written, problems)
            );
    }

    /// <summary>Returns the methods that a workload calls, with null for one that no class can have.</summary>
    private static (string Name, string Parameters)?[] MethodsFor(
        WorkloadOptions workload,
        WorkloadKind kind
    ) =>
        kind switch
        {
            { Language: ClientLanguage.Keys } when kind != LockWorkload.Kind =>
            [
                .. kind.FunctionsOf(WorkloadPlanner.MixOf(workload, kind))
                    .Append(kind.ReadFunction)
                    .Select(ScriptClass.MethodFor),
            ],
            { Language: ClientLanguage.Transactions, Name: not ("bank" or "write-skew") } =>
            [
                (ScriptClass.Transaction, "steps"),
            ],
            _ => [null],
        };

    private static bool Refuses(
        ActorOptions store,
        WorkloadOptions workload,
        WorkloadKind kind,
        YamlMap written,
        ProblemList problems
    )
    {
        int errors = problems.ErrorCount;
        void Report(string key, string message, string suggestion) =>
            problems.Error(ProblemCode.DoesNotFit, (written.At(key) ?? written).Span, message, suggestion);

        (string Name, string Parameters)?[] needed = MethodsFor(workload, kind);
        if (needed.Contains(null))
        {
            Report(
                "kind",
                $"a class cannot serve a workload of kind '{kind.Name}'",
                "use register, cas-register, counter, set, list-append or rw-register, or a function with 'run'"
            );
            return true;
        }

        foreach (
            (string name, string parameters) in needed
                .Select(one => one!.Value)
                .Distinct()
                .Where(one => store.Class.Find(one.Name) is null)
        )
        {
            Report(
                "kind",
                $"{store.Run} has no method '{name}', which a workload of kind '{kind.Name}' calls",
                $"add '{name}({parameters})' to the class, or change the workload's 'kind'"
            );
        }

        if (workload.Keys.Preload)
        {
            Report("keys.preload", $"simlab cannot preload keys into {store.Run}", "remove 'preload'");
        }

        if (workload.Value is not null)
        {
            Report(
                "value",
                $"'value' has no effect, because {store.Run} receives each value as a number",
                "remove it"
            );
        }

        return problems.ErrorCount > errors;
    }
}
