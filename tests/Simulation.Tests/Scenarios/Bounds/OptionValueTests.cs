using System.Text.Json.Nodes;
using Simulation.Kernel.Options;
using Simulation.Services.Policies;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>Checks string and enum options value by value. A shared option is checked once.</summary>
public sealed class OptionValueTests
{
    private const string Typo = "zzz-typo";
    private const string FreeText = "text";
    private const string Adapter = "adapter";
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

    public static TheoryData<string> Rows => OptionSite.RowsOf(Options.Select(sites => sites.First()));

    public static TheoryData<string> RowsWithValues =>
        OptionSite.RowsOf(Options.Select(sites => sites.First()).Where(site => ValuesOf(site).Length > 0));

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
        Assert.Empty(
            Classes.Values.Except(["reference", "syntax", FreeText, Adapter], StringComparer.Ordinal)
        );
        Assert.All(Alike, lines => Assert.NotEmpty(Options[lines.Key]));
    }

    [Theory]
    [InlineData("db", 0)]
    [InlineData("web", 1)]
    [InlineData("unknown", 1)]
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

    [SlowTheory]
    [MemberData(nameof(Rows))]
    public void Every_typo_gets_a_diagnostic(string row) =>
        AssertNone(OptionsIn(row).SelectMany(FindSilentTypo), "These options do not report a typo");

    [SlowTheory]
    [MemberData(nameof(RowsWithValues))]
    public void Every_value_gives_its_own_run_or_a_diagnostic(string row) =>
        AssertNone(
            OptionsIn(row).SelectMany(FindAlikeValues),
            "These values give the same run. Add a scenario to tests/data/values in which they differ"
        );

    private static IEnumerable<IGrouping<string, OptionSite>> OptionsIn(string row) =>
        Options.Where(sites => sites.First().IsIn(row));

    private static void AssertNone(IEnumerable<string> failures, string message)
    {
        string found = string.Join('\n', failures);
        Assert.True(found.Length == 0, $"{message}:\n{found}");
    }

    private static IEnumerable<string[]> LinesOf(string file) =>
        File.ReadLines(Repository.PathOf("tests", "data", file))
            .Where(line => line is [not '#', ..])
            .Select(line => line.Split(' '));

    /// <summary>
    /// Returns the scenarios that are written for one option, with <c>VALUE</c> in its place. <c>ASSEMBLY</c> stands
    /// for the path of an existing assembly.
    /// </summary>
    private static Func<JsonNode, string>[] OwnHosts(string option) =>
        [
            .. Directory
                .GetFiles(Repository.PathOf("tests", "data", "values"), $"{option}*.yaml")
                .Order(StringComparer.Ordinal)
                .Select<string, Func<JsonNode, string>>(file =>
                    value =>
                        File.ReadAllText(file)
                            .MustReplace("VALUE", $"{value}")
                            .Replace(
                                "ASSEMBLY",
                                typeof(Repository).Assembly.Location,
                                StringComparison.Ordinal
                            )
                ),
        ];

    private static bool IsClosed(OptionSite site) =>
        site.Type.IsEnum || OptionEffects.VocabularyOf(site) is not null;

    /// <summary>Simulations ignore <c>real</c>, and Polly needs the thread pool to itself.</summary>
    private static bool IsSimulated(OptionSite site) =>
        site.Path[0].Key != "real" && !site.Path.Any(step => step.Type == typeof(PolicyOptions));

    /// <summary>
    /// Returns the option if a host accepts a typo, or if no host reports it. An accepted typo must also run.
    /// </summary>
    private static IEnumerable<string> FindSilentTypo(IGrouping<string, OptionSite> sites)
    {
        if (Classes.GetValueOrDefault(sites.Key) == Adapter)
        {
            return [];
        }

        IEnumerable<(OptionSite Site, Func<JsonNode, string> Write)> hosts = OwnHosts(sites.Key)
            is [_, ..] own
            ? own.Select(host => (sites.First(), host))
            : sites.SelectMany(site => HostScenarios.For(site).Select(host => (site, host)));
        OptionVariant[] variants =
        [
            .. hosts.Take(TypoHostsMax).Select(host => OptionVariant.Load(host.Site, host.Write, Typo)),
        ];
        OptionVariant[] accepted = Array.FindAll(variants, one => one.Result.Cells.Count > 0);
        if (accepted.Length > 0 && IsSimulated(sites.First()))
        {
            new BoundedRun(2_000).Run(accepted[0].Result.Cells[0]);
        }

        if (accepted.Length == 0 && !variants.Any(ReportsTypo))
        {
            return [$"{sites.Key} ({variants.FirstOrDefault()?.Result.Problems[0].Message ?? "no host"})"];
        }

        return accepted.All(ReportsTypo) || Classes.GetValueOrDefault(sites.Key) == FreeText
            ? []
            : [sites.Key];
    }

    /// <summary>
    /// A misspelled declaration is reported at a reference to it, by a message that suggests the typo.
    /// </summary>
    private static bool ReportsTypo(OptionVariant variant) =>
        variant.IsDiagnosed
        || variant.Result.Problems.Any(problem =>
            $"{problem.Message} {problem.Suggestion}".Contains(Typo, StringComparison.Ordinal)
        );

    /// <summary>Returns the values that must give different runs, or none.</summary>
    private static string[] ValuesOf(OptionSite site)
    {
        string[] values =
            IsClosed(site) && IsSimulated(site)
                ? [.. OptionEffects.VocabularyOf(site) ?? OptionEffects.ValuesOf(site)]
                : [];

        // OptionEffectTests already distinguishes two values, except in the top-level options.
        return values.Length <= 2 && site.Block.Length > 0 ? [] : values;
    }

    private static IEnumerable<string> FindAlikeValues(IGrouping<string, OptionSite> sites)
    {
        OptionSite site = sites.First();
        string[] values = ValuesOf(site);
        if (values.Length == 0)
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
