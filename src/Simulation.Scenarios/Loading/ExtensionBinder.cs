using System.Reflection;
using Simulation.Checkers;
using Simulation.Components;
using Simulation.Components.Extensions;
using Simulation.Kernel;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Loads the assemblies listed under <c>extensions:</c> or on the command line, and registers their kinds.
/// </summary>
/// <param name="options">The load options, which restrict user code and supply the base catalogue.</param>
/// <param name="problems">The list that receives errors.</param>
internal sealed class ExtensionBinder(LoadOptions options, ProblemList problems)
{
    /// <summary>The scenario key that lists extensions.</summary>
    public const string Key = "extensions";

    /// <summary>
    /// The default reason for refusing extensions. Reading a scenario must not run code unless the caller opts
    /// in.
    /// </summary>
    public const string RefusedUnasked =
        "scenarios from a browser or run with --no-extensions cannot load code";

    private const string FileKey = "file";
    private const string HashKey = "sha256";

    /// <summary>The problem codes that a failure to load an assembly can cause.</summary>
    private static readonly string[] FollowOnCodes =
    [
        ProblemCode.UnknownKind,
        ProblemCode.UnknownMetric,
        ProblemCode.UnknownName,
        ProblemCode.UnknownPlace,
    ];

    private readonly List<string> _files = [];
    private readonly List<string> _hashes = [];
    private readonly List<YamlNode> _resolvedEntries = [];
    private readonly List<string> _loadedSummaries = [];
    private bool _hasFailed;

    /// <summary>The gate through which the scenario loads all user code, including extensions.</summary>
    internal UserCodeGate Gate { get; } =
        new(options.UserCodeRefusal, options.ExtensionHashes)
        {
            OnLoaded = options.OnUserCodeLoaded,
            IsReceived = options.IsReceived,
        };

    /// <summary>The kinds that the scenario can use, including those from extensions.</summary>
    public KindCatalog Kinds { get; private set; } = options.Kinds;

    /// <summary>The full paths of the assemblies, in the order in which they were named.</summary>
    public IReadOnlyList<string> Files => _files;

    /// <summary>The hashes of the assemblies, in the order of <see cref="Files"/>.</summary>
    public IReadOnlyList<string> Hashes => _hashes;

    /// <summary>A description of each loaded file and the kinds that it provides.</summary>
    public IReadOnlyList<string> Loaded => _loadedSummaries;

    /// <summary>Loads all listed assemblies.</summary>
    /// <returns>
    /// The scenario with each assembly's full path and hash, so that it loads from any folder and a different
    /// build gives a different run id.
    /// </returns>
    public YamlMap Bind(YamlMap map)
    {
        YamlNode? written = map[Key];
        YamlNode[] named =
        [
            .. written is YamlList list ? list.Items
            : written is null ? []
            : [written],
            .. options.Extensions.Select(file => new YamlScalar(
                SourceSpan.OfFlag("--extension " + file),
                file,
                IsPlain: false
            )),
        ];
        if (named.Length == 0)
        {
            return map.Without(Key);
        }

        int before = problems.ErrorCount;
        if (options.ExtensionsRefused is { } reason)
        {
            problems.Error(
                ProblemCode.Extension,
                map.EntryOf(Key)?.Key.Span ?? named[0].Span,
                $"extensions are refused here: {reason}",
                "'simlab run FILE' loads them"
            );
        }
        else
        {
            Array.ForEach(named, Add);
        }

        _hasFailed = problems.ErrorCount > before;
        SourceSpan span = written?.Span ?? map.Span;
        YamlScalar key = map.EntryOf(Key)?.Key ?? new YamlScalar(span, Key, IsPlain: true);

        // A stored scenario keeps the order of its keys, so that it has the id of the run that stored it.
        bool isResolved = named.All(entry => entry is YamlMap);
        return (isResolved ? map : map.Without(Key)).With(key, new YamlList(span, _resolvedEntries));
    }

    /// <summary>
    /// Filters out problems that a failed assembly load may have caused. Likely typos of built-in names are
    /// kept.
    /// </summary>
    public IReadOnlyList<Problem> Told(IReadOnlyList<Problem> found) =>
        _hasFailed
            ? [.. found.Where(problem => !FollowOnCodes.Contains(problem.Code) || Suggestion.IsNear(problem))]
            : found;

    private void Add(YamlNode node)
    {
        YamlNode? file = node is YamlMap map ? map[FileKey] : node;
        if (
            file is not YamlScalar { IsNull: false } path
            || path.Text.Contains('\0')
            || (node is YamlMap { Keys: var keys } && keys.Except([FileKey, HashKey]).Any())
        )
        {
            problems.Error(
                ProblemCode.WrongShape,
                node.Span,
                $"'{Key}' needs a list of files, not {node.Shape}",
                "write [../my/bin/Release/net11.0/My.dll]"
            );
            return;
        }

        string folder = path.Span.Line == 0 ? "" : Path.GetDirectoryName(path.Span.File) ?? "";
        string full = Path.GetFullPath(Path.Combine(Directory.GetCurrentDirectory(), folder, path.Text))
            .Replace('\\', '/');
        if (_files.Contains(full, StringComparer.Ordinal))
        {
            return;
        }

        try
        {
            string hash = Gate.Admit(full);
            if (node is YamlMap settled && settled[HashKey] is { } wanted && !HashMatches(wanted, hash))
            {
                throw new UnusableAssembly($"'{full}' is not the build that this scenario was written with")
                {
                    Suggestion = "restore that build, or remove 'sha256' to use this one",
                };
            }

            Load(full);
            _files.Add(full);
            _hashes.Add(hash);
            _resolvedEntries.Add(ResolvedEntry(path, full, hash));
        }
        catch (UnusableAssembly unusable)
        {
            problems.Error(ProblemCode.Extension, path.Span, unusable.Message, unusable.Suggestion);
        }
    }

    /// <summary>Loads an assembly and registers its kinds, models and checkers.</summary>
    private void Load(string full)
    {
        Extension extension = Gate.Enforce(() =>
            Extension.Load(full, typeof(ConsistencyModel), typeof(CheckerKind))
        );
        CheckOptions(extension);
        KindCatalog kinds = extension.AddTo(Kinds);
        ConsistencyModel[] models = [.. extension.Others.OfType<ConsistencyModel>()];
        CheckerKind[] checkers = [.. extension.Others.OfType<CheckerKind>()];
        if (BroughtJudges.Add(models, checkers) is { } error)
        {
            throw new UnusableAssembly(error);
        }

        Kinds = kinds with
        {
            BroughtModels = [.. kinds.BroughtModels, .. models.Select(model => model.Name)],
        };
        string[] names =
        [
            .. extension.Names,
            .. models.Select(model => $"model '{model.Name}'"),
            .. checkers.Select(checker => $"checker '{checker.Name}'"),
        ];
        _loadedSummaries.Add($"{full}: {string.Join(", ", names)}");
    }

    /// <summary>Rejects option types that cannot be bound from YAML, before the schema is needed.</summary>
    private static void CheckOptions(Extension extension)
    {
        foreach ((string owner, Type options) in extension.Options)
        {
            try
            {
                OptionSchema.Of(options);
            }
            catch (Exception unreadable)
                when (unreadable is InvariantViolation or MissingMethodException or TargetInvocationException)
            {
                throw new UnusableAssembly(
                    $"the options of {owner} cannot be read from a scenario: {unreadable.Message}"
                );
            }
        }
    }

    private static bool HashMatches(YamlNode wanted, string hash) =>
        wanted is YamlScalar text && string.Equals(text.Text, hash, StringComparison.OrdinalIgnoreCase);

    private static YamlMap ResolvedEntry(YamlScalar path, string full, string hash) =>
        new(
            path.Span,
            [
                new YamlEntry(new YamlScalar(path.Span, FileKey, IsPlain: true), path with { Text = full }),
                new YamlEntry(
                    new YamlScalar(path.Span, HashKey, IsPlain: true),
                    new YamlScalar(path.Span, hash, IsPlain: false)
                ),
            ]
        );
}
