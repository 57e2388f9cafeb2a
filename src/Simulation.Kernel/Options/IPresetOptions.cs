namespace Simulation.Kernel.Options;

/// <summary>
/// An options record in which one key selects a preset that supplies defaults for nested options.
/// </summary>
internal interface IPresetOptions
{
    /// <summary>
    /// The keys of the nested options that the preset affects. They are read after all other keys.
    /// </summary>
    IReadOnlyList<string> PresetKeys { get; }

    /// <summary>
    /// Returns a new options record with the preset's defaults for <paramref name="key"/>, or null to use the
    /// nested type's own defaults.
    /// </summary>
    object? StartOf(string key);
}
