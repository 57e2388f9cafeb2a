using System.Text.RegularExpressions;
using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simulation.Benchmarks.Search;

/// <summary>The ways to search for a bug.</summary>
internal enum SearchKind
{
    /// <summary>Consecutive seeds.</summary>
    Seeds,

    /// <summary>Coverage-guided search.</summary>
    Guided,
}

/// <summary>The state and cost of a search after some trials.</summary>
internal sealed record SearchResult(bool IsFound, int Trials, TimeSpan Cpu);

/// <summary>A scenario with a planted bug, without the faults that were chosen to show it.</summary>
internal sealed class PlantedBug
{
    private readonly string _buggy;

    private PlantedBug(string name, string text)
    {
        Name = name;
        YamlMap root = ((YamlMap)YamlReader.Read("planted", text, new ProblemList())!)
            .Without("faults")
            .Without("reached");

        // Expectations that are measured from the end of a fault have no meaning without it.
        if (root.EntryOf("expect") is { Value: YamlList expectations } entry)
        {
            IEnumerable<YamlNode> kept = expectations.Items.Where(one => (one as YamlMap)?["after"] is null);
            root = root.With(entry.Key, expectations with { Items = [.. kept] });
        }

        _buggy = ResolvedYamlWriter.Write(root);
        string correct = ResolvedYamlWriter.Write((YamlMap)WithoutBug(root));
        Control = correct == _buggy ? null : correct;
    }

    public string Name { get; }

    /// <summary>The same scenario without its bug, or null if the design has no correct counterpart.</summary>
    public string? Control { get; }

    /// <summary>
    /// Returns the bugs of a folder. A scenario has one, unless its script selects them by the parameter <c>bug</c>.
    /// </summary>
    /// <param name="folder">The folder of the scenarios.</param>
    /// <param name="words">Texts of which a bug's name must contain one, or none for all bugs.</param>
    public static IEnumerable<PlantedBug> In(string folder, string[] words) =>
        Directory
            .GetFiles(folder, "*.yaml")
            .Order(StringComparer.Ordinal)
            .SelectMany(file => Of(Path.GetFileNameWithoutExtension(file), File.ReadAllText(file)))
            .Where(bug =>
                words.Length == 0 || words.Any(word => bug.Name.Contains(word, StringComparison.Ordinal))
            );

    /// <summary>
    /// Runs one trial for each result. A search ends with a trial that fails although the correct design passes
    /// with the same faults.
    /// </summary>
    public IEnumerable<SearchResult> Search(SearchKind kind, ulong firstSeed)
    {
        var guide = new GuidedSearch(firstSeed, cells: 1);
        TimeSpan cpu = TimeSpan.Zero;
        int done = 0;
        while (true)
        {
            IReadOnlyList<TrialDraw> draws =
                kind == SearchKind.Guided
                    ? guide.Next(GuidedSearch.GenerationAfter(done))
                    : [new TrialDraw(0, firstSeed + (ulong)done, [])];
            foreach (TrialDraw draw in draws)
            {
                TimeSpan start = Environment.CpuUsage.TotalTime;
                RunResult run = Run(_buggy, draw);
                if (kind == SearchKind.Guided)
                {
                    guide.Learn(draw, RunCoverage.Of(run).Map);
                }

                cpu += Environment.CpuUsage.TotalTime - start;
                done++;
                bool isFound = FailureSignature.Of(run) is not null && Passes(Control, draw);
                yield return new SearchResult(isFound, done, cpu);
                if (isFound)
                {
                    yield break;
                }
            }
        }
    }

    private static bool Passes(string? text, TrialDraw draw) =>
        text is null || FailureSignature.Of(Run(text, draw)) is null;

    private static IEnumerable<PlantedBug> Of(string name, string text) =>
        !text.Contains("\nscript:", StringComparison.Ordinal)
            ? [new(name, text)]
            : Regex
                .Matches(text, "bug [!=]== \"(?<name>[a-z-]+)\"")
                .Select(match => match.Groups["name"].Value)
                .Distinct(StringComparer.Ordinal)
                .Select(bug => new PlantedBug(
                    $"{name}/{bug}",
                    text.Replace("bug: none", "bug: " + bug, StringComparison.Ordinal)
                ));

    private static RunResult Run(string text, TrialDraw draw) =>
        ScenarioRunner.Run(Load(text, draw)[0], new RunOptions { NamesObserved = false });

    /// <summary>Returns the cells of a scenario with the random faults of a trial.</summary>
    public static IReadOnlyList<ScenarioCell> Load(string text, TrialDraw draw)
    {
        var options = new LoadOptions
        {
            Kinds = LabCatalog.Kinds,
            ReadFile = _ => null,
            Seed = draw.Seed,
            IsSwarm = true,
            Mutations = draw.Mutations,
        };
        LoadResult loaded = ScenarioLoader.Load("planted.yaml", text, options);
        return loaded.Cells.Count > 0
            ? loaded.Cells
            : throw new InvalidOperationException($"Trial {draw} is invalid: {loaded.Problems[0].Message}");
    }

    private static YamlNode WithoutBug(YamlNode node) =>
        node switch
        {
            YamlMap map when map.EntryOf("bug") is { Value: YamlScalar bug } entry => map.With(
                entry.Key,
                bug with
                {
                    Text = "none",
                }
            ),
            YamlMap map => map with
            {
                Entries =
                [
                    .. map
                        .Entries.Where(entry => !IsBug(entry))
                        .Select(entry => entry with { Value = WithoutBug(entry.Value) }),
                ],
            },
            YamlList list => list with { Items = [.. list.Items.Select(WithoutBug)] },
            _ => node,
        };

    /// <summary>Returns whether a key plants a bug or selects an unsafe setting whose default is safe.</summary>
    private static bool IsBug(YamlEntry entry) =>
        (entry.Key.Text, (entry.Value as YamlScalar)?.Text)
            is
                ("planted", _)
                or
                ("commit", "before")
                or
                ("truncate-by", "watermark");
}
