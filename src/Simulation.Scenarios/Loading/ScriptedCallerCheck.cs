using Simulation.Components;
using Simulation.Components.Scripts;
using Simulation.Components.Workloads;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Checks the options of the workloads and consumers that run functions of a script.</summary>
internal static class ScriptedCallerCheck
{
    /// <summary>The keys that apply to a scripted workload. All others describe the operations of a kind.</summary>
    public static readonly string[] SupportedKeys =
    [
        "name",
        "run",
        "target",
        "clients",
        "rate",
        "stages",
        "arrival",
        "starts",
        "lasts",
        "only",
        "stream",
        "think",
        "keys",
        "roam",
        "timeout",
        "retry",
        "fail-fast",
        "transport",
    ];

    /// <summary>Reports the keys of a workload that have no effect.</summary>
    public static void CheckKeys(YamlMap workload, bool isPreloaded, ProblemList problems)
    {
        IEnumerable<string> unsupported = OptionProperty
            .Of(typeof(WorkloadOptions))
            .Select(option => option.Key)
            .Except(SupportedKeys, StringComparer.Ordinal)
            .Where(key => key != "value" || !isPreloaded);
        foreach (
            YamlScalar key in unsupported.Select(name => workload.EntryOf(name)?.Key).OfType<YamlScalar>()
        )
        {
            string instead = key.Text switch
            {
                "reads" or "writes" => "pass its options as the last argument of each call",
                "value" => "write values of that size, or set 'keys.preload' to size the preloaded values",
                "endpoint" => "call the endpoint in the function",
                _ => "let the function choose the operations",
            };
            problems.Error(
                ProblemCode.DoesNotFit,
                key.Span,
                $"'{key.Text}' has no effect with 'run'",
                $"remove it, and {instead}"
            );
        }
    }

    /// <summary>Reports the keys that need more than one arrival on a one-off job.</summary>
    public static void CheckJob(YamlMap job, ProblemList problems)
    {
        foreach (
            YamlScalar key in job
                .Entries.Select(one => one.Key)
                .Where(key => key.Text is "arrival" or "lasts" or "only")
        )
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                key.Span,
                $"'{key.Text}' has no effect on a workload that runs once",
                "remove it, or add 'rate' or 'think'"
            );
        }
    }

    /// <summary>Reports <c>once</c> on consumers that pass their messages to a function.</summary>
    public static void CheckConsumers(ScenarioCell cell, YamlMap root, ProblemList problems)
    {
        foreach (PlannedComponent component in cell.Components)
        {
            if (
                component.Options is IEndpointCaller { Callee: { } callee }
                && ((YamlMap)root["components"]!)[component.Name] is YamlMap keys
                && keys.EntryOf("once") is { Value: YamlScalar { Text: not "off" } value } once
                && ScalarBinder.BooleanOf(value.Text) != false
                && ComponentGraph
                    .ServicesWithEndpointsAt(cell.Components, callee)
                    .Any(service =>
                        service.EndpointFor((keys["endpoint"] as YamlScalar)?.Text)?.Function is not null
                    )
            )
            {
                problems.Error(
                    ProblemCode.DoesNotFit,
                    once.Key.Span,
                    $"'once' has no effect because a script handles the messages in '{callee}'",
                    "remove it, and claim the message's id with putIfAbsent in the function"
                );
            }
        }
    }

    /// <summary>Reports the targets that a script cannot call, or that the workload's function never reaches.</summary>
    public static void CheckTargets(ScenarioCell cell, YamlMap root, ProblemList problems)
    {
        IReadOnlyList<ScriptComponent> callable = [.. cell.Script!.Components.Where(ScriptNames.IsCallable)];
        foreach (
            (YamlNode item, WorkloadOptions workload) in ((YamlList)root["workload"]!)
                .Items.Zip(cell.Workloads)
                .Where(one => one.Second.Run is not null)
        )
        {
            SourceSpan span = ((YamlMap)item)["target"]!.Span;
            if (callable.All(one => one.Name != workload.Target))
            {
                problems.Error(
                    ProblemCode.DoesNotFit,
                    span,
                    $"a script cannot call '{workload.Target}'",
                    "target a store, cache or broker, or a service with 'endpoints'"
                );
            }
            else if (
                workload.ScriptCalls is [var first, ..]
                && !WorkloadReach.Includes(cell, workload, workload.Target)
            )
            {
                problems.PerCell.Add(
                    new Problem(
                        span,
                        ProblemCode.DoesNotFit,
                        ProblemSeverity.Warning,
                        $"'{workload.Run}' never calls its target '{workload.Target}'",
                        $"write 'target: {first.Component}'"
                    )
                );
            }
        }
    }
}
