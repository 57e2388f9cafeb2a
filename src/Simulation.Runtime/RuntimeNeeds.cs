namespace Simulation.Runtime;

/// <summary>The settings that .NET has once per OS process, so that all applications of a run share them.</summary>
/// <param name="MajorVersion">The major version of .NET.</param>
/// <param name="UsesCultures">Whether an application was built without <c>InvariantGlobalization</c>.</param>
internal readonly record struct RuntimeNeeds(int MajorVersion, bool UsesCultures)
{
    /// <summary>Returns the settings under which all of the given programs can run.</summary>
    public static RuntimeNeeds Of(IEnumerable<string> programs)
    {
        RuntimeConfig[] configs = [.. programs.Select(RuntimeConfig.Of).OfType<RuntimeConfig>()];
        return new RuntimeNeeds(
            configs
                .SelectMany(config => config.Frameworks, (_, framework) => framework.Major)
                .Append(DotnetInstallation.Current.MajorVersion)
                .Max(),
            configs.Any(config => !config.IsInvariant)
        );
    }
}
