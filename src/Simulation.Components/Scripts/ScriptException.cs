namespace Simulation.Components.Scripts;

/// <summary>A mistake in a script, which is found while it runs and ends the run. Scripts cannot catch it.</summary>
/// <param name="problem">The cause, followed by a colon and a suggestion if there is one.</param>
internal sealed class ScriptException(ScriptText script, ScriptSite site, string problem)
    : Exception($"{script.Describe(site)}: {problem}")
{
    public ScriptText Script => script;

    public ScriptSite Site => site;

    public string Problem => problem;

    /// <summary>Whether the script ran out of CPU time. A faster machine might not, so the run is unknown.</summary>
    public bool IsTimeLimit { get; init; }
}
