using Simulation.Components.Calls;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Platform.ModelRegistry;

/// <summary>A bug planted in the registry, to show that a checker detects it.</summary>
internal enum PlantedRegistryBug
{
    /// <summary>No planted bug.</summary>
    None,

    /// <summary>
    /// Reads and then writes an alias without compare-and-set, so two concurrent updates can both succeed.
    /// </summary>
    WriteWithoutCompare,
}

/// <summary>The immutable properties of a model version.</summary>
internal sealed record ModelVersionOptions
{
    [Option("The accuracy on inputs that match the training data.", Max = "100%")]
    public Ratio Quality { get; init; } = new(900_000);

    [Option("The memory that the version uses on a model server.", Min = "0B")]
    public ByteSize Memory { get; init; }

    [Option("The time to load the version on a healthy node.", Min = "0s")]
    public SimDuration Load { get; init; } = 10.Seconds;

    [Option("Whether the version fails after loading, so that it never serves.")]
    public bool Broken { get; init; }
}

/// <summary>A scheduled move of an alias to another version.</summary>
internal sealed record AliasMove
{
    [Option("The time of the move.", Min = "0s")]
    public required SimDuration At { get; init; }

    [Option("The version that the alias points to afterwards.")]
    public required string To { get; init; }

    [Option("The alias to move: champion, challenger or one of 'aliases'.")]
    public string Alias { get; init; } = RegistryOptions.Champion;
}

/// <summary>The options of a <c>model-registry</c> component.</summary>
/// <remarks>
/// Sources of defaults: MLflow documentation, "Model Registry" (versions and aliases), and NVIDIA Triton
/// Inference Server documentation, "Model Management" (the repository is polled every 15 s).
/// </remarks>
internal sealed record RegistryOptions : IValidatedOptions, IHasBackends
{
    IReadOnlyList<string> IHasBackends.Backends => [Store];

    /// <summary>The alias of the version in production.</summary>
    internal const string Champion = "champion";

    /// <summary>The alias of the version under test as a canary or shadow.</summary>
    internal const string Challenger = "challenger";

    [Option(
        "The candidate nodes, given by node, zone, region or cloud. The registry runs on the first.",
        Default = "all nodes",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "The kv-store that holds the aliases. It must support compare-and-set.",
        Names = NameKind.Component
    )]
    public required string Store { get; init; }

    [Option(
        "The timeout of a call to 'store', like the statement timeout of MLflow's backend database.",
        Min = "1ms"
    )]
    public SimDuration StoreTimeout { get; init; } = 5.Seconds;

    [Option(
        "The service, or a cluster's deployment such as shop.model, that serves the model. It must have 'batch'.",
        Names = NameKind.Component
    )]
    public required string Serve { get; init; }

    [Option("The model versions, by name. For example, {v1: {quality: 92%}}.")]
    public required IReadOnlyList<KeyValuePair<string, ModelVersionOptions>> Versions { get; init; }

    [Option(
        "The initial version of each alias. For example, {champion: v1}. The champion is the version "
            + "that is served.",
        Default = "the first version is the champion"
    )]
    public IReadOnlyList<KeyValuePair<string, string>> Aliases { get; init; } = [];

    [Option("Scheduled moves of aliases to other versions. For example, [{at: 10m, to: v2}].")]
    public IReadOnlyList<AliasMove> Moves { get; init; } = [];

    [Option("The interval at which each model server polls the registry for alias changes.", Min = "10ms")]
    public SimDuration Poll { get; init; } = 15.Seconds;

    [Option(
        "The fraction of the champion's requests that is mirrored to the challenger. Mirrored requests "
            + "use server time, but their results are not returned.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Shadow { get; init; }

    [Option(
        "The fraction of requests that the challenger serves instead of the champion.",
        Min = "0%",
        Max = "90%"
    )]
    public Ratio Canary { get; init; }

    [Option(
        "The rule that promotes or rolls back the challenger by its accuracy. If off, it remains the "
            + "challenger."
    )]
    public PromotionOptions? Promotion { get; init; } = new();

    [Option(
        "The properties of retrained versions, in order. For example, [{quality: 60%}, {quality: 92%}]. "
            + "The last entry applies to all later versions.",
        Default = "the champion's properties"
    )]
    public IReadOnlyList<ModelVersionOptions> Trained { get; init; } = [];

    [Option("The model's input data, and how drift is detected and handled.")]
    public DriftOptions Drift { get; init; } = new();

    [Option("A bug to plant for testing checkers: none or write-without-compare.")]
    public PlantedRegistryBug Planted { get; init; }

    /// <summary>Whether a challenger receives canary or shadow traffic.</summary>
    internal bool HasTrials => Shadow.Millionths + Canary.Millionths > 0;

    /// <summary>All aliases with their initial versions.</summary>
    internal IEnumerable<KeyValuePair<string, string>> InitialAliases =>
        Aliases.Any(alias => alias.Key == Champion) ? Aliases : [new(Champion, Versions[0].Key), .. Aliases];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        string[] names = [.. Versions.Select(version => version.Key)];
        if (names.Length == 0)
        {
            yield return ("versions", "'versions' must contain at least one version");
            yield break;
        }

        string known = "the 'versions' are " + string.Join(", ", names);
        foreach ((string alias, string version) in Aliases)
        {
            if (!names.Contains(version, StringComparer.Ordinal))
            {
                yield return (
                    "aliases",
                    $"alias '{alias}' points to the unknown version '{version}': {known}"
                );
            }
        }

        foreach (AliasMove move in Moves.Where(move => !names.Contains(move.To, StringComparer.Ordinal)))
        {
            yield return ("moves", $"unknown version '{move.To}': {known}");
        }

        string[] aliases = [.. InitialAliases.Select(alias => alias.Key).Union([Challenger])];
        foreach (AliasMove move in Moves.Where(move => !aliases.Contains(move.Alias, StringComparer.Ordinal)))
        {
            yield return (
                "moves",
                $"there is no alias '{move.Alias}': write one of {string.Join(", ", aliases)}"
            );
        }

        if (Moves.Zip(Moves.Skip(1)).Any(pair => pair.Second.At < pair.First.At))
        {
            yield return ("moves", "'moves' must be listed in time order");
        }

        if (Drift.Then == DriftAnswer.Rollback && names.Length == 1)
        {
            yield return ("drift", "a rollback needs an earlier version, but 'versions' has only one");
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        if (!HasTrials && Moves.Any(move => move.Alias == Challenger))
        {
            yield return ("moves", "the challenger gets no requests: set 'canary: 10%' or 'shadow: 10%'");
        }

        if (
            Drift.Then == DriftAnswer.Rollback
            && Moves.Count == 0
            && Versions.Count > 1
            && InitialAliases.First(alias => alias.Key == Champion).Value == Versions[0].Key
        )
        {
            yield return (
                "drift",
                "the champion is the first of 'versions', so there is no version to roll back to"
            );
        }
    }
}
