using Simulation.Components.Scripts;
using Simulation.Kernel.Faults;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Turns the faults with <c>upon: call</c> into methods of a script's replicas.</summary>
internal static class ActionBinder
{
    /// <summary>Returns the script with its actions, and reports those that it cannot call.</summary>
    public static ScriptPlan? Bind(
        ScriptPlan? script,
        IReadOnlyList<PlannedFault> faults,
        YamlMap root,
        ProblemList problems
    )
    {
        if (script is null)
        {
            return null;
        }

        string[] taken = [AdminPort.Status, ScriptClass.Shard, .. ScriptClass.ReservedNames];
        List<string> actions = [];
        foreach (YamlMap entry in (root["faults"] as YamlList)?.Items.OfType<YamlMap>() ?? [])
        {
            if (
                entry["id"] is not YamlScalar id
                || faults.FirstOrDefault(one => one.Id == id.Text) is not { IsCalled: true } fault
            )
            {
                continue;
            }

            string method = ScriptComponent.IdentifierOf(id.Text);
            if (taken.Concat(actions).Contains(method, StringComparer.Ordinal))
            {
                problems.Error(
                    ProblemCode.DuplicateName,
                    id.Span,
                    $"a script cannot call fault '{id.Text}', because a replica already has the member '{method}'",
                    "give the fault another id"
                );
            }

            if (fault.Every is not null)
            {
                problems.Error(
                    ProblemCode.DoesNotFit,
                    entry["every"]!.Span,
                    "'every' has no effect with 'upon: call', because each call starts the fault",
                    "remove it"
                );
            }

            if (!script.ReachesReplicas)
            {
                problems.Warning(
                    ProblemCode.DoesNotFit,
                    entry["upon"]!.Span,
                    $"fault '{id.Text}' can never start, because the script calls no replica",
                    $"write await COMPONENT.replicas[0].{method}()"
                );
            }

            actions.Add(method);
        }

        return script with
        {
            Actions = actions,
        };
    }
}
