using Simulation.Components;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Applications.Workers;

/// <summary>The inputs from which a worker loads the same cells as the process that started it.</summary>
/// <param name="File">The scenario's path, which is a key of <paramref name="Texts"/>.</param>
/// <param name="Texts">The contents of all files that the scenario reads, by path.</param>
/// <param name="Hashes">The hashes of the user's files that the worker may load.</param>
internal sealed record ScenarioSnapshot(
    string File,
    IReadOnlyDictionary<string, string> Texts,
    IReadOnlyList<string> Hashes
)
{
    private static long _count;

    /// <summary>A number that identifies this instance, so that a worker loads it only once.</summary>
    public long Id { get; } = Interlocked.Increment(ref _count);

    /// <summary>The metrics that each run measures besides those of its expectations.</summary>
    public IReadOnlyList<MetricRequest> Metrics { get; init; } = [];

    /// <summary>Whether the runs only measure how well the system keeps up with its load.</summary>
    public bool MeasuresLoad { get; init; }

    /// <summary>
    /// The options without their callbacks and kinds, which cannot be sent to another process. Null for the defaults.
    /// </summary>
    private LoadOptions? Options { get; init; }

    /// <summary>Captures a scenario that has been loaded without errors.</summary>
    public static ScenarioSnapshot Of(
        string file,
        IReadOnlyDictionary<string, string> texts,
        LoadOptions options,
        LoadResult loaded
    ) =>
        new(file, texts, loaded.LoadedHashes)
        {
            Options = options with
            {
                ReadFile = null!,
                FileRefusal = null!,
                IsScriptTrusted = null!,
                IsReceived = null,
                Kinds = null!,
                OnUserCodeLoaded = null,
            },
        };

    /// <summary>Loads the scenario again.</summary>
    public LoadResult Load(KindCatalog kinds) =>
        ScenarioLoader.Load(File, Texts[File], ToLoadOptions(kinds)).Measuring(Metrics, MeasuresLoad);

    /// <summary>Returns the captured options, which allow exactly what the first load has accepted.</summary>
    public LoadOptions ToLoadOptions(KindCatalog kinds) =>
        (Options ?? new LoadOptions { ReadFile = _ => null }) with
        {
            ReadFile = Texts.GetValueOrDefault,
            FileRefusal = _ => null,
            IsScriptTrusted = _ => false,
            Kinds = kinds,
            IsLargeMeant = true,
            ExtensionsRefused = null,
            ExtensionHashes = Hashes,
        };
}
