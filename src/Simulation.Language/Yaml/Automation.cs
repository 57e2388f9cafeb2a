using Simulation.Kernel.Faults;

namespace Simulation.Language.Yaml;

/// <summary>
/// Finds the entries of <c>faults:</c> that a script starts as it sees fit. They are a part of the design, so commands
/// that replace or remove a scenario's faults keep them.
/// </summary>
internal static class Automation
{
    /// <summary>Returns whether a fault is called, or is optional and waits for a script's count.</summary>
    public static bool Includes(YamlMap fault) =>
        fault["upon"] is YamlScalar { Text: var signal }
        && (signal == FaultTrigger.Call || (FaultTrigger.IsFromScript(signal) && IsMarkedOptional(fault)));

    /// <summary>Returns whether a fault has <c>optional: true</c>.</summary>
    public static bool IsMarkedOptional(YamlMap fault) =>
        fault["optional"] is YamlScalar { Text: "true" or "True" or "TRUE" };

    /// <summary>Returns these entries of a scenario.</summary>
    public static IEnumerable<YamlMap> In(YamlMap scenario) =>
        scenario["script"] is not null && scenario["faults"] is YamlList faults
            ? faults.Items.OfType<YamlMap>().Where(Includes)
            : [];
}
