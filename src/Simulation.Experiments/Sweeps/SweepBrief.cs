using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Results.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Search;

namespace Simulation.Experiments.Sweeps;

/// <summary>
/// Everything needed to run a sweep's trials on any machine: the scenario, its files and its overrides.
/// </summary>
/// <param name="Engine">The simlab version. Other versions may give different results.</param>
/// <param name="File">The scenario's path, which is a key of <paramref name="Texts"/>.</param>
/// <param name="Sets">Parameter overrides as <c>key=value</c>.</param>
/// <param name="Params">The parameter file's path, which is a key of <paramref name="Texts"/>, or
/// null.</param>
/// <param name="Texts">The contents of all files, by the path that the scenario uses.</param>
/// <param name="FirstSeed">The seed of the first trial.</param>
/// <param name="Cells">The number of matrix cells per seed.</param>
internal sealed record SweepBrief(
    string Engine,
    string File,
    string[] Sets,
    string? Params,
    SortedDictionary<string, string> Texts,
    ulong FirstSeed,
    int Cells
)
{
    /// <summary>The wall-clock time limit per trial. A trial that exceeds it is unknown.</summary>
    public long TrialMilliseconds { get; init; }

    /// <summary>The memory limit per trial. A trial that exceeds it is unknown.</summary>
    public long TrialMebibytes { get; init; }

    /// <summary>Whether to add random faults even if the scenario has no <c>swarm:</c> section.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSwarm { get; init; }

    /// <summary>Whether the coverage of earlier trials determines later ones.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsGuided { get; init; }

    /// <summary>The assemblies given with <c>--extension</c>, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? Extensions { get; init; }

    /// <summary>
    /// The hashes of the user assemblies that trials may load, or null if user code is not allowed.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? ExtensionHashes { get; init; }

    /// <summary>
    /// Tells apart the sweeps that differ only in their secrets, or null. It is slow to compute, like a stored
    /// password.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? SecretsHash { get; init; }

    /// <summary>The explicit trials of a guided sweep, or null to run every cell under every seed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TrialDraw[]? Draws { get; init; }

    /// <summary>Returns the brief with references in place of its secrets, which the environment then has.</summary>
    public SweepBrief WithoutSecrets()
    {
        SweepBrief hidden = this with
        {
            Sets = Array.ConvertAll(Sets, Redaction.WithReferences),
            Texts = new(
                Texts.ToDictionary(one => one.Key, one => Redaction.WithReferences(one.Value)),
                StringComparer.Ordinal
            ),
        };
        string all = string.Join('\n', hidden.Sets.Concat(hidden.Texts.Values));
        SecretReferences.Export(all);
        return SecretReferences.VariablesIn(all).Any()
            ? hidden with
            {
                SecretsHash = Convert.ToHexStringLower(
                    Rfc2898DeriveBytes.Pbkdf2(
                        SecretReferences.Resolve(all),
                        Encoding.UTF8.GetBytes(all),
                        600_000,
                        HashAlgorithmName.SHA256,
                        3
                    )
                ),
            }
            : hidden;
    }

    public ulong SeedOf(int trial) => Draws?[trial].Seed ?? FirstSeed + (ulong)(trial / Cells);

    /// <summary>Returns the index of a trial's matrix cell.</summary>
    public int CellOf(int trial) => Draws?[trial].Cell ?? trial % Cells;

    /// <summary>Returns the mutations to apply to a trial's random faults.</summary>
    public IReadOnlyList<int> MutationsOf(int trial) => Draws?[trial].Mutations ?? [];

    /// <summary>Returns the source for running a trial, with its user assemblies allowed.</summary>
    public ScenarioSource RunnableSource(int trial) =>
        Source(trial) with
        {
            ExtensionsRefused = ExtensionHashes is null ? ExtensionBinder.RefusedUnasked : null,
            ExtensionHashes = ExtensionHashes,
        };

    /// <summary>Returns the source for inspecting a trial, with user assemblies refused.</summary>
    public ScenarioSource Source(int trial) =>
        new()
        {
            Path = File,
            Texts = Texts,
            Seed = SeedOf(trial),
            IsSwarm = IsSwarm,
            Mutations = MutationsOf(trial),
            Sets = Sets,
            ParamsPath = Params,
            Extensions = Extensions ?? [],
            IsLargeMeant = true,
        };

    /// <summary>Serializes the specification as one line of JSON.</summary>
    public string Write() => JsonSerializer.Serialize(this, SweepJson.Default.SweepBrief);

    /// <summary>
    /// Parses a specification. Returns null if it is invalid or from another version of simlab.
    /// </summary>
    public static SweepBrief? Read(string text) =>
        ReadOfAnyVersion(text) is { } brief && brief.Engine == SimlabExecutable.Version ? brief : null;

    /// <summary>
    /// Parses a specification from any version, for display only. Returns null if it is invalid.
    /// </summary>
    public static SweepBrief? ReadOfAnyVersion(string text)
    {
        try
        {
            return JsonSerializer.Deserialize(text, SweepJson.Default.SweepBrief);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>The JSON format of a sweep specification.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(SweepBrief))]
internal sealed partial class SweepJson : JsonSerializerContext;
