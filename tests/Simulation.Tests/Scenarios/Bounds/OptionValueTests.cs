using System.Text.Json.Nodes;
using Simulation.Components.Services.Policies;
using Simulation.Kernel.Options;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Problems;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>Checks string and enum options value by value. A shared option is checked once.</summary>
public sealed class OptionValueTests
{
    private const string Typo = "zzz-typo";
    private const string FreeText = "text";
    private const int SampleStride = 25;
    private const int TypoHostsMax = 3;

    private static readonly ILookup<string, OptionSite> Options = OptionSite
        .All.Where(site => site.Type == typeof(string) || site.Type.IsEnum)
        .ToLookup(site => site.Option.Property)
        .SelectMany(sites => sites.Select(site => (Name: $"{sites.First()}", Site: site)))
        .ToLookup(one => one.Name, one => one.Site, StringComparer.Ordinal);

    private static readonly Dictionary<string, string> Classes = LinesOf("string-options.txt")
        .ToDictionary(words => words[1], words => words[0], StringComparer.Ordinal);

    private static readonly ILookup<string, string[]> Alike = LinesOf("values-without-effect.txt")
        .ToLookup(words => words[0], words => words[1..], StringComparer.Ordinal);

    private static IEnumerable<IGrouping<string, OptionSite>> Selected =>
        Options.Where(sites => sites.First().IsSelected);

    [Fact]
    public void Every_string_option_is_classified()
    {
        string[] open =
        [
            .. Options
                .Where(sites =>
                    !IsClosed(sites.First()) && sites.First().Option.Attribute.Names == NameKind.None
                )
                .Select(sites => sites.Key),
        ];

        AssertNone(
            open.Except(Classes.Keys, StringComparer.Ordinal),
            "Add these options to OptionEffects.VocabularyOf or tests/data/string-options.txt"
        );
        Assert.Empty(Classes.Keys.Except(open, StringComparer.Ordinal));
        Assert.Empty(Classes.Values.Except(["reference", "syntax", FreeText], StringComparer.Ordinal));
        Assert.All(Alike, lines => Assert.NotEmpty(Options[lines.Key]));
    }

    [Theory]
    [InlineData("db", 0)]
    [InlineData("web", 1)]
    public void Values_are_alike_if_no_request_reaches_their_component(string target, int pairs)
    {
        string Host(JsonNode value) =>
            $$"""
                scenario: v1
                name: host
                duration: 2s
                components:
                  web: {kind: service}
                  db: {kind: kv-store, protocol: quorum, quorum: {read-level: {{value}} } }
                workload: [{name: users, target: {{target}}, rate: 20/s}]
                """;
        var comparison = new ValueComparison(
            Options["kv-store.quorum.read-level"].First(),
            ["one", "two"],
            []
        );

        Assert.Equal(pairs, comparison.FindAlike([Host]).Count());
    }

    [SlowFact]
    [LandingSample]
    public void A_sample_of_options_distinguishes_its_values() =>
        AssertNone(
            Options
                .Where((_, index) => index % SampleStride == 0)
                .SelectMany(sites => FindSilentTypo(sites).Concat(FindAlikeValues(sites))),
            "These values are accepted but change nothing"
        );

    [SlowFact]
    public void Every_typo_gets_a_diagnostic() =>
        AssertNone(Selected.SelectMany(FindSilentTypo), "These options do not report a typo");

    [SlowFact]
    public void Every_value_gives_its_own_run_or_a_diagnostic() =>
        AssertNone(
            Selected.SelectMany(FindAlikeValues),
            "These values give the same run. Add a scenario to tests/data/values in which they differ"
        );

    private static void AssertNone(IEnumerable<string> failures, string message)
    {
        string found = string.Join('\n', failures);
        Assert.True(found.Length == 0, $"{message}:\n{found}");
    }

    private static IEnumerable<string[]> LinesOf(string file) =>
        File.ReadLines(Repository.PathOf("tests", "data", file))
            .Where(line => line is [not '#', ..])
            .Select(line => line.Split(' '));

    /// <summary>Returns the scenarios that are written for one option, with <c>VALUE</c> in its place.</summary>
    private static Func<JsonNode, string>[] OwnHosts(string option) =>
        [
            .. Directory
                .GetFiles(Repository.PathOf("tests", "data", "values"), $"{option}*.yaml")
                .Order(StringComparer.Ordinal)
                .Select<string, Func<JsonNode, string>>(file =>
                    value => File.ReadAllText(file).MustReplace("VALUE", $"{value}")
                ),
        ];

    private static bool IsClosed(OptionSite site) =>
        site.Type.IsEnum || OptionEffects.VocabularyOf(site) is not null;

    /// <summary>Simulations ignore <c>real</c>, and Polly needs the thread pool to itself.</summary>
    private static bool IsSimulated(OptionSite site) =>
        site.Path[0].Key != "real" && !site.Path.Any(step => step.Type == typeof(PolicyOptions));

    /// <summary>Returns the option if a host accepts a typo. An accepted typo must also run.</summary>
    private static IEnumerable<string> FindSilentTypo(IGrouping<string, OptionSite> sites)
    {
        OptionSite site = sites.First();
        string[] hosts =
        [
            .. (OwnHosts(sites.Key) is [_, ..] own ? own : sites.SelectMany(HostScenarios.For))
                .Take(TypoHostsMax)
                .Select(host => host(Typo)),
        ];
        (string Text, LoadResult Result)[] accepted =
        [
            .. hosts
                .Select(text => (Text: text, Result: HostScenarios.Load(text)))
                .Where(one => one.Result.Cells.Count > 0),
        ];
        if (accepted.Length > 0 && IsSimulated(site))
        {
            new BoundedRun(2_000).Run(accepted[0].Result.Cells[0]);
        }

        bool IsAboutTypo(Problem problem, string text) =>
            problem.Message.Contains(Typo, StringComparison.Ordinal)
            || problem.Where.Column == text.IndexOf(Typo, StringComparison.Ordinal)
            || OptionEffects.IsAbout(site, problem);
        bool isSilent = accepted.Any(one =>
            !one.Result.Problems.Any(problem => IsAboutTypo(problem, one.Text))
        );
        return hosts.Length == 0 ? [$"{sites.Key} (no host)"]
            : isSilent && Classes.GetValueOrDefault(sites.Key) != FreeText ? [sites.Key]
            : [];
    }

    private static IEnumerable<string> FindAlikeValues(IGrouping<string, OptionSite> sites)
    {
        OptionSite site = sites.First();
        string[] values =
            IsClosed(site) && IsSimulated(site)
                ? [.. OptionEffects.VocabularyOf(site) ?? OptionEffects.ValuesOf(site)]
                : [];

        // OptionEffectTests already distinguishes two values, except in the top-level options.
        if (values.Length <= (site.Block.Length > 0 ? 2 : 0))
        {
            return [];
        }

        IEnumerable<Func<JsonNode, string>> hosts = sites
            .SelectMany(HostScenarios.ByMode)
            .SelectMany(mode => mode.Index())
            .OrderBy(host => host.Index)
            .Select(host => host.Item);
        return new ValueComparison(site, values, Alike[sites.Key])
            .FindAlike(OwnHosts(sites.Key).Concat(hosts))
            .Select(pair => $"{sites.Key} {pair}");
    }
}
