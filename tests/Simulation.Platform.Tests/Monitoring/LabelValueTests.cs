using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Platform.Monitoring;
using Simulation.Scenarios.Loading;

namespace Simulation.Platform.Tests.Monitoring;

public sealed class LabelValueTests
{
    [Theory]
    [InlineData("requests{code=\"500\"}", "\"500\"", "possible values: 2xx, 4xx, 5xx")]
    [InlineData("requests{code=~\"5[0-9]+\"}", "\"5[", "possible values: 2xx, 4xx, 5xx")]
    [InlineData("requests{code=~\"5\"}", "\"5\"", "possible values: 2xx, 4xx, 5xx")]
    [InlineData("requests{code!~\".+\"}", "\".+", "possible values: 2xx, 4xx, 5xx")]
    [InlineData("requests{code=2xx,code=5xx}", "5xx", "possible values: 2xx")]
    [InlineData("absent(up{job=wbe})", "wbe", "possible values: api, shop.web")]
    [InlineData("up{job=api,instance=api@n2}", "api@n2", "possible values: api@n1, api@n1.2")]
    [InlineData("busy{version=v9}", "v9", "possible values: v1, v2, hotfix, v3")]
    [InlineData("busy{job=api,version=v1}", "v1", "these series have no 'version' label")]
    [InlineData("failed{code=2xx}", "2xx", "possible values: 5xx")]
    [InlineData("failed{job=api}", "api", "these series have no 'job' label")]
    public void Matcher_that_cannot_match_is_refused_with_the_possible_values(
        string query,
        string at,
        string suggestion
    )
    {
        foreach (string text in Uses(query))
        {
            Problem problem = Assert.Single(Errors(text));

            Assert.Equal((ProblemCode.Query, suggestion), (problem.Code, problem.Suggestion));
            Assert.StartsWith(
                at,
                text.Split('\n')[problem.Where.Line - 1][(problem.Where.Column - 1)..],
                StringComparison.Ordinal
            );
        }
    }

    [Theory]
    [InlineData("requests{code=~\"5..\",job!=api}")]
    [InlineData("requests{version=v2} or busy{version=v3} or queue{version=hotfix}")]
    [InlineData("requests{version=\"\",job=api} or requests{version!=\"\"}")]
    [InlineData("up{instance=api@n1.2} or up{instance=shop.web@n2.3}")]
    [InlineData("latency_bucket{le=+Inf} - latency_bucket{le=0.25}")]
    [InlineData("failed{code!=2xx}")]
    public void Matcher_that_can_match_is_accepted(string query) =>
        Assert.All(Uses(query), text => Assert.Empty(Errors(text)));

    [Fact]
    public void Negated_matcher_that_excludes_nothing_is_a_warning() =>
        Assert.All(Uses("requests{code!=200}"), text =>
            Assert.Equal(
                ProblemSeverity.Warning,
                Assert.Single(Load(text).Problems, problem => problem.Code == ProblemCode.Query).Severity
            )
        );

    [Theory]
    [InlineData("v4", ProblemSeverity.Warning)]
    [InlineData("v4", ProblemSeverity.Warning, "next=v5")]
    [InlineData("v9", ProblemSeverity.Error)]
    public void Matcher_is_an_error_only_if_it_matches_in_no_cell(
        string version,
        ProblemSeverity expected,
        params string[] sets
    )
    {
        foreach (string use in Uses($"busy{{version={version}}}"))
        {
            string text = use.MustReplace("version: v3", "version: '${next}'");

            LoadResult loaded = Load(text + "\nparams: {next: v4}\nmatrix: {next: [v4, v5]}", sets);

            Assert.Equal(
                [expected],
                loaded
                    .Problems.Where(problem => problem.Code == ProblemCode.Query)
                    .Select(problem => problem.Severity)
                    .Distinct()
            );
            Assert.Equal(expected == ProblemSeverity.Error, loaded.Cells.Count == 0);
        }
    }

    [Fact]
    public void Analysis_query_must_be_valid_without_its_success_condition() =>
        Assert.Equal(ProblemCode.Query, Assert.Single(Errors(Text("up", "up", "up) + (up"))).Code);

    [Fact]
    public void Alert_on_a_status_code_pattern_fires() =>
        PlatformRun.AssertHeld(
            """
            scenario: v1
            name: pattern
            duration: 60s
            topology: {regions: {eu: {nodes: 2}}}
            components:
              web: {kind: service, errors: 50%}
              watch:
                kind: monitoring
                targets: [web]
                scrape: 5s
                evaluate: 5s
                alerts: [{name: errors, expr: 'sum(rate(requests{code=~"5.."}[20s])) > 0'}]
            workload: [{name: users, target: web, rate: 2/s, mix: {read: 100%}}]
            """,
            "watch.pages > 0"
        );

    [Fact]
    public void Every_scraped_series_is_documented() =>
        Assert.Equal(
            MonitoringQueries
                .GetOrCreate(new() { Targets = [] })
                .AvailableSeries.Select(series => series.Name)
                .Order(StringComparer.Ordinal),
            ScrapedSeries
                .Terms.Select(term => term.Name)
                .Where(name => name[^1] is not ('}' or ')'))
                .Order(StringComparer.Ordinal)
        );

    [Theory]
    [InlineData(998, 0)]
    [InlineData(999, 1)]
    public void Chain_of_recording_rules_is_limited(int length, int errors)
    {
        string chain = string.Concat(
            Enumerable
                .Range(1, length)
                .Select(next => $"'}}, {{record: r{next}, expr: 'r{next - 1} or r{next - 1}")
        );

        Assert.Equal(errors, Errors(Text("up" + chain, "up", "up")).Length);
    }

    private static string[] Uses(string query) =>
        [Text(query, "up", "up"), Text("up", query, "up"), Text("up", "up", query)];

    private static LoadResult Load(string text, params string[] sets) =>
        ScenarioLoader.Load(
            "test.yaml",
            text,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds,
                ReadFile = _ => null,
                Sets = sets,
            }
        );

    private static Problem[] Errors(string text) =>
        [.. Load(text).Problems.Where(problem => problem.Severity == ProblemSeverity.Error)];

    private static string Text(string rule, string alert, string analysis) =>
        $$"""
            scenario: v1
            name: labels
            duration: 60s
            topology: {regions: {lab: {nodes: [n1, n2]} } }
            components:
              api: {kind: service, runs-on: [n1], replicas: 2}
              shop: {kind: cluster, deployments: {web: {replicas: 2} } }
              watch:
                kind: monitoring
                targets: [api, shop.web]
                rules: [{record: r0, expr: '{{rule}}'}, {record: failed, expr: 'sum by (code) (requests{code=5xx})'}]
                alerts: [{name: alert, expr: '{{alert}}'}]
              delivery:
                kind: gitops
                cluster: shop
                commits: [{at: 10s, set: {web.version: v2} }]
                analyses: {check: {monitoring: watch, query: '{{analysis}}', success: '> 0'} }
                canary: {web: {steps: [{weight: 50%}, {analysis: check}]} }
            workload: []
            faults:
              - {id: edit, at: 20s, inject: manual-edit, component: delivery, set: {web.version: hotfix} }
              - {id: release, at: 30s, inject: rollout, component: shop.web, version: v3}
            """;
}
