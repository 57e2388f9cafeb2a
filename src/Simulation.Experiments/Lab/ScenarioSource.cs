using Simulation.Reports.Files;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Search;

namespace Simulation.Experiments.Lab;

/// <summary>A scenario file and the command-line overrides to apply to it.</summary>
internal sealed record ScenarioSource
{
    /// <summary>The file's path, as the user wrote it.</summary>
    public required string Path { get; init; }

    /// <summary>The file's text, or null to read it from the path.</summary>
    public string? Text { get; init; }

    /// <summary>The contents of all readable files by path, or null to read files from disk.</summary>
    public IReadOnlyDictionary<string, string>? Texts { get; init; }

    /// <summary>The contents of tables that exist only in memory, by path. Other files are read from disk.</summary>
    internal IEnumerable<KeyValuePair<string, string>> Tables { get; init; } = [];

    /// <summary>The folder to which the paths in the scenario are confined, or null for that of the process.</summary>
    internal string? FileRoot { get; init; }

    /// <summary>The seed that overrides the scenario's, or null.</summary>
    public ulong? Seed { get; init; }

    /// <summary>Parameter overrides as <c>key=value</c>. Later entries take precedence.</summary>
    public IReadOnlyList<string> Sets { get; init; } = [];

    /// <summary>A YAML file of parameters, or null.</summary>
    public string? ParamsPath { get; init; }

    /// <summary>A file whose <c>real:</c> section replaces the scenario's, or null.</summary>
    public string? RealPath { get; init; }

    /// <summary>Whether the simulated run will be compared with a run on real systems.</summary>
    public bool IsBesideReal { get; init; }

    /// <summary>Whether to add random faults even if the scenario has no <c>swarm:</c> section.</summary>
    public bool IsSwarm { get; init; }

    /// <inheritdoc cref="LoadOptions.IsDerived"/>
    public bool IsDerived { get; init; }

    /// <summary>Whether simlab stored the scenario with a run.</summary>
    public bool IsStored
    {
        get =>
            field
            || System.IO.Path.GetFileName(Path) is StoredResult.ScenarioFile or ResultsFolder.WrittenFile;
        init;
    }

    /// <summary>The mutations to apply to the random faults, in order.</summary>
    public IReadOnlyList<int> Mutations { get; init; } = [];

    /// <summary>The metrics that each run measures besides those of its expectations.</summary>
    internal IReadOnlyList<MetricRequest> Metrics { get; init; } = [];

    /// <summary>Whether the runs only measure how well the system keeps up with its load.</summary>
    internal bool MeasuresLoad { get; init; }

    /// <summary>Whether the user has confirmed a matrix with more than 256 runs.</summary>
    public bool IsLargeMeant { get; init; }

    /// <summary>Additional extension assemblies, relative to the current folder.</summary>
    public IReadOnlyList<string> Extensions { get; init; } = [];

    /// <summary>The folders in which to look first for the user code of a stored run.</summary>
    internal IReadOnlyList<string> CodeFolders { get; init; } = [];

    /// <summary>
    /// The reason for refusing to load extensions, or null to allow them. They are refused by default.
    /// </summary>
    public string? ExtensionsRefused { get; init; } = ExtensionBinder.RefusedUnasked;

    /// <summary>Whether scripts are loaded even if extensions are refused.</summary>
    internal bool AllowsScripts { get; init; }

    /// <summary>The hashes of the assemblies that may be loaded, or null to allow any.</summary>
    public IReadOnlyList<string>? ExtensionHashes { get; init; }

    /// <summary>The arguments that pass the swarm and its mutations to another simlab command.</summary>
    internal IEnumerable<string> SwarmArguments =>
        [
            .. IsSwarm ? ["--swarm"] : Array.Empty<string>(),
            .. Mutations.Count == 0 ? Array.Empty<string>() : ["--mutate", TrialDraw.Write(Mutations)],
        ];

    /// <summary>Returns the loader's options for these overrides.</summary>
    internal LoadOptions ToLoadOptions(Func<string, string?> readFile) =>
        new()
        {
            ReadFile = readFile,
            Sets = Sets,
            ParamsFile = ParamsPath,
            RealFile = RealPath,
            IsBesideReal = IsBesideReal,
            Seed = Seed,
            IsSwarm = IsSwarm,
            IsStored = IsStored,
            IsDerived = IsDerived,
            Mutations = Mutations,
            IsLargeMeant = IsLargeMeant,
            Extensions = Extensions,
            ExtensionsRefused = ExtensionsRefused,
            ExtensionHashes = ExtensionHashes,
        };

    /// <summary>Returns the arguments that pass parameters and extensions to another simlab command.</summary>
    internal static IEnumerable<string> ToArguments(
        IEnumerable<string> sets,
        string? paramsPath,
        IEnumerable<string> extensions
    ) =>
        [
            .. sets.Select(set => "--set=" + set),
            .. paramsPath is null ? Array.Empty<string>() : ["--params=" + paramsPath],
            .. extensions.Select(file => "--extension=" + file),
        ];
}
