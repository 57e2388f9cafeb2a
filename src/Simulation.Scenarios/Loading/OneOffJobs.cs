using Simulation.Components.Scripts;
using Simulation.Components.Workloads;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Completes the workloads that run a function once, so that the resolved scenario is explicit.</summary>
internal static class OneOffJobs
{
    private const string Target = "target";

    /// <summary>Returns <see cref="WorkloadOptions.RunsOnce"/>, which the commands cannot see.</summary>
    public static bool IsJob(this WorkloadOptions workload) => workload.RunsOnce;

    /// <summary>Gives each job without a target the first component that its function, or else any, calls.</summary>
    public static YamlMap WithTargets(YamlMap root, LoadedScript? script)
    {
        if (
            script is null
            || root.EntryOf("workload") is not { Value: YamlList list } entry
            || root["components"] is not YamlMap { Entries.Count: > 0 } components
        )
        {
            return root;
        }

        string TargetOf(string function) =>
            (
                from use in script
                    .UsesOf(function)
                    .Concat(script.Compiled.Declarations.SelectMany(one => one.Uses))
                from component in components.Entries
                where ScriptComponent.IdentifierOf(component.Key.Text) == use.Name
                select component.Key.Text
            ).FirstOrDefault(components.Entries[0].Key.Text);
        YamlNode Complete(YamlNode item) =>
            item is YamlMap job
            && job["run"] is YamlScalar run
            && job[Target] is null
            && IsOff(job["rate"])
            && IsOff(job["think"])
                ? job.With(
                    new YamlScalar(job.Span, Target, IsPlain: true),
                    new YamlScalar(run.Span, TargetOf(run.Text), IsPlain: false)
                )
                : item;
        return root.With(entry.Key, list with { Items = [.. list.Items.Select(Complete)] });
    }

    private static bool IsOff(YamlNode? value) =>
        value is null or YamlScalar { IsNull: true } or YamlScalar { Text: "off" };
}
