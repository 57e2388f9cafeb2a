using System.Globalization;
using Simulation.Cli.Lab;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Reports;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Settings;
using Simulation.Scenarios.Yaml;
using Simulation.Server.Lab;

namespace Simulation.Cli.Serving;

/// <summary>The loaded scenario of a what-if, with its changes and added faults.</summary>
internal sealed class WhatIfScenario
{
    /// <summary>The path of a change that chooses the seed.</summary>
    public const string SeedPath = "seed";

    /// <summary>The name of a changed scenario, so that its results are stored apart from the original's.</summary>
    private const string Name = "what-if";

    /// <summary>The largest count that is turned into a list. The loader checks any other.</summary>
    private const int NodesMax = 1_000;

    private const string ParamsSection = "params";
    private const string Damaged = "the stored scenario is damaged";

    private static readonly string[] Sections = [ParamsSection, "components", "topology", "workload"];

    private readonly ILaboratory _laboratory;
    private readonly LoadedScenario _loaded;
    private readonly List<string> _warnings = [];
    private readonly bool _isExample;
    private (string Text, YamlMap Root)? _probed;

    /// <summary>Applies a request to its scenario.</summary>
    /// <exception cref="CommandFailure">The scenario, a change or a fault is invalid.</exception>
    public WhatIfScenario(ILaboratory laboratory, RerunRequest request)
    {
        (_laboratory, _isExample) = (laboratory, request.IsExample);

        YamlMap root = Parse(request.Scenario) as YamlMap ?? throw Refusal(Damaged);

        // Removals come first, because a new product removes some keys itself.
        string[] sets =
        [
            .. from change in request.Changes
            where change.Key != SeedPath
            orderby change.Value is not null
            select ToSet(change.Key, KeepNodes(root, change.Key, change.Value)),
        ];
        if (request.IsResolved && (sets.Length > 0 || request.Action == RerunAction.Vary))
        {
            throw Refusal("this run has only its resolved scenario, so its settings cannot be changed");
        }

        LoadedScenario original = Require(laboratory.Load(SourceOf(request.Scenario)));
        if (request.Faults.Count + request.Changes.Count == 0)
        {
            (Text, _loaded) = (request.Scenario, original);
            return;
        }

        ScenarioCell cell = original.Runs[0].Scenario!;
        WrittenScenario written = cell.AsWritten ?? throw Refusal(Damaged);
        ulong seed = SeedOf(request) ?? cell.Seed;
        if (request.IsExample && sets.Length + request.Faults.Count > 0)
        {
            YamlNode[] kept = sets.Length == 0 ? [.. LimitsOf(cell, written.Root)] : [];
            YamlMap bare = WithoutExpectedHarm(written.Root);
            written = written with
            {
                Root = kept is []
                    ? bare
                    : new ScenarioDocument(bare).With("expect", new YamlList(bare.Span, kept)).Root,
            };
            if (kept is [])
            {
                _warnings.Add("a changed example has no expectations, so only the table shows the outcome");
            }
        }

        written = sets.Length == 0 ? written : ApplySets(written, seed, sets, request);
        Text = (written with { Root = Append(written.Root, request) }).Write(seed);
        _loaded = Require(laboratory.Load(SourceOf(Text)));
        _warnings.AddRange(sets.Length == 0 ? [] : WarningsSince(original));
    }

    /// <summary>The scenario, with its secrets.</summary>
    public string Text { get; }

    public PlannedRun Planned => _loaded.Runs[0];

    public ScenarioCell Cell => Planned.Scenario!;

    /// <summary>The warnings that the changes cause.</summary>
    public IReadOnlyList<string> Warnings => _warnings;

    /// <summary>Returns whether the scenario loads with one more change.</summary>
    public bool Accepts(string path, string value) =>
        LoadWithoutRivals(_probed ??= Probed(), [ToSet(path, value)], [path]).Loaded.Runs.Count > 0;

    /// <summary>
    /// Returns the scenario for the editor and for downloads. It lacks the options and expectations that only other
    /// designs used, which would cause warnings there.
    /// </summary>
    public (string Written, string Resolved) Prune()
    {
        if (Cell.AsWritten?.WithoutOtherCells() is not { } own)
        {
            return (Text, Cell.Resolved);
        }

        YamlMap root = new ScenarioDocument(own.Root)
            .Without([.. UnusedKeysOf(_loaded).Select(key => key.Path)])
            .Root;
        string pruned = (own with { Root = root }).Write(Cell.Seed);
        return pruned != Text && _laboratory.Load(SourceOf(pruned)).Runs is [{ Scenario: { } cell }]
            ? (pruned, cell.Resolved)
            : (Text, Cell.Resolved);
    }

    /// <summary>Returns a change as an argument of <c>--set</c>.</summary>
    private static string ToSet(string path, string? yaml)
    {
        string section = path.Split('.')[0];
        if (!Sections.Contains(section) || path == section || path.Contains('=', StringComparison.Ordinal))
        {
            string advice =
                Suggestion.Nearest(section, [.. Sections, SeedPath]) is { } nearest && nearest != section
                    ? $"did you mean '{nearest}{path[section.Length..]}'?"
                    : $"name the seed, or a key under {string.Join(", ", Sections)}";
            throw Refusal($"'{path}' cannot be changed; {advice}");
        }

        YamlNode? value = YamlReader.Read(Name, yaml ?? "null", new ProblemList());
        if (section == ParamsSection)
        {
            return value is YamlScalar { IsNull: false } scalar
                ? $"{path}={scalar.Text}"
                : throw Refusal($"'{path}' needs a single value");
        }

        return value is YamlScalar || (value is YamlList list && list.Items.All(item => item is YamlScalar))
            ? $"{path}={(value is YamlScalar { IsPlain: true } plain ? plain.Text : yaml!.Trim())}"
            : throw Refusal($"'{path}' needs a single value or a list such as [a, b]");
    }

    /// <summary>Turns a count for a list of nodes into a longer or shorter list, whose names faults may use.</summary>
    private static string? KeepNodes(YamlMap root, string path, string? yaml) =>
        path.Split('.') is ["topology", "regions", .. var region, "nodes"]
        && new ScenarioDocument(root).Find(path) is YamlList nodes
        && int.TryParse(yaml, NumberStyles.None, CultureInfo.InvariantCulture, out int count)
        && count is > 0 and <= NodesMax
            ? SettingList.ResizedNodes(nodes, string.Join('.', region), count)
            : yaml;

    private static ulong? SeedOf(RerunRequest request) =>
        request.Changes.LastOrDefault(one => one.Key == SeedPath).Value is not { } text ? null
        : ulong.TryParse(text, CultureInfo.InvariantCulture, out ulong seed) ? seed
        : throw Refusal($"'{text}' is not a valid seed; write an integer from 0");

    /// <summary>Returns a scenario with the faults and the title of a request.</summary>
    private static YamlMap Append(YamlMap root, RerunRequest request)
    {
        IEnumerable<string> steps = request
            .Changes.Select(one => $"{one.Key}: {one.Value ?? "null"}")
            .Concat(request.Faults);
        string title = request.Title ?? $"What if {string.Join(", and ", steps)}?";
        return new ScenarioDocument(root)
            .WithMoreFaults([.. request.Faults.Select(Parse)])
            .With("name", Name)
            .With(
                "title",
                new YamlScalar(root.Span, title.Replace("${", "{", StringComparison.Ordinal), IsPlain: false)
            )
            .Root;
    }

    /// <summary>Parses one value alone, so that its text can add nothing else to a scenario.</summary>
    private static YamlNode Parse(string yaml)
    {
        ProblemList problems = new();
        return YamlReader.Read(Name, yaml, problems) is { } node && !problems.HasErrors
            ? node
            : throw Refusal(problems.Sorted(), Damaged);
    }

    /// <summary>
    /// Removes the expectations of an example, which a cure would fail. Its checks would then decide the verdict, so
    /// they become warnings.
    /// </summary>
    private static YamlMap WithoutExpectedHarm(YamlMap root) =>
        Enumerable
            .Range(0, (root["check"] as YamlList)?.Items.Count ?? 0)
            .Aggregate(
                new ScenarioDocument(root).Without("description", "expect", "reached"),
                (document, index) => document.With($"check.{index}.severity", "warn")
            )
            .Root;

    /// <summary>Returns the expectations that only a worse outcome can fail.</summary>
    private static IEnumerable<YamlNode> LimitsOf(ScenarioCell cell, YamlMap root) =>
        from item in (root["expect"] as YamlList)?.Items.OfType<YamlMap>() ?? []
        let own = cell.Expectations.Where(one => one.Line == item["that"]!.Span.Line).ToArray()
        where
            own is not []
            && !own.Any(one =>
                Claims.Of(one.Expectation).RequiresHarm || Claims.DemandsWrongData(cell, one.Expectation)
            )
        select item;

    private static IEnumerable<(string Path, SourceSpan Span)> UnusedKeysOf(LoadedScenario loaded) =>
        KeysIn(loaded.Runs[0].Scenario!.Stages!.Source, "")
            .IntersectBy(loaded.Found.Where(one => one.IsUnusedOption).Select(one => one.Where), key =>
                key.Span
            );

    private static IEnumerable<(string Path, SourceSpan Span)> KeysIn(YamlNode node, string prefix) =>
        node switch
        {
            YamlMap map => map.Entries.SelectMany(entry =>
                KeysIn(entry.Value, $"{prefix}{entry.Key.Text}.")
                    .Prepend((prefix + entry.Key.Text, entry.Key.Span))
            ),
            YamlList list => list.Items.SelectMany((item, index) => KeysIn(item, $"{prefix}{index}.")),
            _ => [],
        };

    /// <summary>Returns the paths of the protocols beside a changed consistency level, and the reverse.</summary>
    private static string[] RivalsOf(string path, YamlMap root)
    {
        ScenarioDocument document = new(root);
        string? use = path.Split('.', 2) is [ParamsSection, var name] ? $"${{{name}}}" : null;
        return
        [
            .. from owner in KeysIn(root["components"]!, "components.")
            from pair in new[]
            {
                (Key: ".consistency", Rival: ".protocol"),
                (Key: ".protocol", Rival: ".consistency"),
            }
            where use is null ? owner.Path + pair.Key == path : document.TextAt(owner.Path + pair.Key) == use
            where document.Find(owner.Path + pair.Rival) is not null
            select owner.Path + pair.Rival,
        ];
    }

    /// <summary>Returns the first error. A form has no lines, so its position becomes a path in the scenario.</summary>
    /// <param name="scenario">The text that has the problems, or null if it is no scenario.</param>
    private static CommandFailure Refusal(
        IEnumerable<Problem> problems,
        string otherwise,
        string? scenario = null
    )
    {
        if (problems.FirstOrDefault(one => one.Severity == ProblemSeverity.Error) is not { } error)
        {
            return Refusal(otherwise);
        }

        YamlNode? root = scenario is null
            ? null
            : YamlReader.Read(ScenarioInput.StdinName, scenario, new ProblemList());
        return new(
            ExitCode.WrongInput,
            error.Suggestion is null ? error.Message : $"{error.Message}; {error.Suggestion}"
        )
        {
            ScenarioPath = root is null ? null : ScenarioDocument.PathAt(root, error.Where),
        };
    }

    private static CommandFailure Refusal(string problem) => new(ExitCode.WrongInput, problem);

    /// <summary>Applies changes as <c>--set</c> does, except that they can read no file.</summary>
    private WrittenScenario ApplySets(
        WrittenScenario written,
        ulong seed,
        string[] sets,
        RerunRequest request
    )
    {
        (LoadedScenario loaded, string[] rivals) = LoadWithoutRivals(
            (written.Write(seed), written.Root),
            sets,
            request.Changes.Select(one => one.Key)
        );
        _warnings.AddRange(rivals.Select(path => $"'{path}' is left out, because it contradicts the change"));
        return Require(loaded).Runs[0].Scenario!.AsWritten!;
    }

    /// <summary>Returns the scenario to which a further change would apply.</summary>
    private (string, YamlMap) Probed()
    {
        WrittenScenario written = Cell.AsWritten ?? throw Refusal(Damaged);
        written = _isExample ? written with { Root = WithoutExpectedHarm(written.Root) } : written;
        return (written.Write(Cell.Seed), written.Root);
    }

    /// <summary>Loads a scenario with changes, and if that fails, without the keys that contradict them.</summary>
    private (LoadedScenario Loaded, string[] Rivals) LoadWithoutRivals(
        (string Text, YamlMap Root) scenario,
        string[] sets,
        IEnumerable<string> paths
    )
    {
        LoadedScenario loaded = LoadWith(scenario.Text, sets);
        return
            loaded.Runs is []
            && paths.Select(path => RivalsOf(path, scenario.Root)).LastOrDefault(all => all.Length > 0)
                is { } rivals
            && LoadWith(scenario.Text, [.. sets, .. rivals.Select(path => ToSet(path, null))])
                is { Runs.Count: 1 } alone
            ? (alone, rivals)
            : (loaded, []);
    }

    private LoadedScenario LoadWith(string text, string[] sets) =>
        _laboratory.Load(
            SourceOf(text) with
            {
                Sets = sets,
                Texts = new Dictionary<string, string>(StringComparer.Ordinal)
                {
                    [ScenarioInput.StdinName] = text,
                },
            }
        );

    private static LoadedScenario Require(LoadedScenario loaded) =>
        loaded.Runs is [{ Scenario: not null }]
            ? loaded
            : throw Refusal(
                loaded.Found,
                "the stored scenario does not describe exactly one run",
                loaded.Texts.GetValueOrDefault(ScenarioInput.StdinName)
            );

    private IEnumerable<string> WarningsSince(LoadedScenario original)
    {
        IEnumerable<string> switchedOff = original
            .Runs[0]
            .Scenario!.Expectations.Select(one => one.Text)
            .Intersect(Cell.ExpectationsOfOtherCells.Select(one => one.Text), StringComparer.Ordinal)
            .Except(Cell.Expectations.Select(one => one.Text), StringComparer.Ordinal)
            .Select(text => $"'{text}' is no longer checked, because of its 'when' or 'unless'");
        IEnumerable<SourceSpan> unusedBefore = UnusedKeysOf(_loaded)
            .IntersectBy(
                UnusedKeysOf(original).Select(key => key.Path),
                key => key.Path,
                StringComparer.Ordinal
            )
            .Select(key => key.Span);
        return _loaded
            .Found.ExceptBy(unusedBefore, one => one.Where)
            .Select(one => one.Message)
            .Except(original.Found.Select(one => one.Message), StringComparer.Ordinal)
            .Concat(switchedOff);
    }

    /// <summary>Returns the source of a stored run's scenario, or of a change to it.</summary>
    public static ScenarioSource SourceOf(string text) => Workbench.SourceOf(text) with { IsStored = true };
}
