namespace Simulation.Runtime;

/// <summary>The settings that .NET has once per OS process, so that all applications of a run share them.</summary>
/// <param name="UsesCultures">Whether an application was built without <c>InvariantGlobalization</c>.</param>
internal readonly record struct RuntimeNeeds(bool UsesCultures)
{
    /// <summary>Returns the settings under which all of the given programs can run.</summary>
    public static RuntimeNeeds Of(IEnumerable<string> programs) =>
        new(programs.Any(program => RuntimeConfig.Of(program) is { IsInvariant: false }));
}
