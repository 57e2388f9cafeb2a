using System.Diagnostics;
using System.Text.Json.Nodes;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Tests.Guards;
using static Simulation.Tests.Applications.ApplicationScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Imports a manifest whose projects are the test application, and requests their pages.</summary>
public sealed class AspireImportTests : IDisposable
{
    private readonly Site _site = new();

    public AspireImportTests()
    {
        string path = Path.GetFullPath("../../../../Simulation.TestApplication.csproj", App)
            .Replace('\\', '/');
        string project = $$"""
            "type": "project.v0", "path": "{{path}}", "args": ["pages"], "bindings": {"http": {"scheme": "http"} }
            """;
        _site.Write(
            "m.json",
            $$"""
            {"resources": {
              "sql": {"type": "container.v0", "image": "mssql/server"},
              "api": { {{project}} },
              "web": { {{project}}, "env": {"Backend": "{api.bindings.http.url}"} },
              "admin": { {{project}}, "env": {"Sql": "{sql.connectionString}"} }
            } }
            """
        );
    }

    public void Dispose() => _site.Dispose();

    [SlowFact]
    public async Task Import_finds_the_routes_that_the_real_application_lists()
    {
        using Process real = Process.Start(
            new ProcessStartInfo("dotnet", [App, "routes"])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                UseShellExecute = false,
            }
        )!;
        string[] listed = (await Site.FinishAsync(real)).Output.Split(
            ['\r', '\n'],
            StringSplitOptions.RemoveEmptyEntries
        );

        JsonNode result = JsonNode.Parse(
            (await _site.RunAsync("import", "m.json", "--no-extensions", "--omit=admin", "-o", "json")).Output
        )!;
        string[] PathsIn(string key) =>
            [
                .. result[key]!
                    .AsArray()
                    .Select(page => $"{page}".Split("web", 2))
                    .Where(parts => parts.Length == 2)
                    .Select(parts => parts[1]),
            ];
        static bool IsOfSite(string path) => path.StartsWith("/site", StringComparison.Ordinal);

        Assert.Equivalent(
            listed.Select(path => path.TrimEnd('/')),
            PathsIn("pages").Concat(PathsIn("skipped_pages")).Where(IsOfSite),
            strict: true
        );
        Assert.Equal(["/site", "/site/stock", "/site/streamed"], PathsIn("pages").Where(IsOfSite));
        Assert.Contains("/api/Books", PathsIn("pages"));
        Assert.Contains("/mine", PathsIn("skipped_pages"));
    }

    [SlowFact]
    public async Task A_survey_shows_which_pages_break_and_which_are_unknown()
    {
        string[] pages = ["web/site", "web/site/stock", "web/site/streamed", "web/absent", "admin/site"];
        await _site.RunAsync([
            "import",
            "m.json",
            "--rate",
            "5/s",
            .. pages.Select(page => "--page=" + page),
        ]);

        (_, string output) = await _site.RunAsync(
            "survey imported.yaml --fault a*:down --fault-for 3s --recover-for 3s --seed 2 --jobs 1 -o json".Split(
                ' '
            )
        );

        JsonArray rows = JsonIn(output)["variants"]![0]!["rows"]!.AsArray();
        IEnumerable<double?> ErrorsOf(string fault) =>
            rows.Single(row => $"{row!["fault"]}" == fault)!["workloads"]!
                .AsArray()
                .Select(cell => (double?)cell!["result"]?["error_ratio"]);

        Assert.Equal([0, 0, 0, 1, null], ErrorsOf("none"));
        Assert.Equal([0, 1, 1, null, null], ErrorsOf("api:down"));
        Assert.Equal([null, null, null, null, null], ErrorsOf("admin:down"));
        Assert.Contains("web-absent fails 100% of its requests even without a fault", output);
    }

    [SlowTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_running_application_lists_only_the_routes_that_it_has_mapped(bool mapsControllers)
    {
        AddToWeb($"\"Extra\": \"/extra\", \"Controllers\": \"{mapsControllers}\"");

        (_, string output) = await _site.RunAsync(
            "import",
            "m.json",
            "--start-projects",
            "--omit=admin",
            "-o",
            "json"
        );

        string[] pages = ["web/extra", "web/site", "web/site/stock", "web/site/streamed"];
        Assert.Equal(
            mapsControllers ? ["web/api/Books", .. pages] : pages,
            JsonIn(output)["pages"]!.AsArray().Select(page => $"{page}").Order(StringComparer.Ordinal)
        );
    }

    [SlowTheory]
    [InlineData("web/site", "not-exercised", ExitCode.Unknown)]
    [InlineData("web/site/stock", "measured", ExitCode.Held)]
    public async Task A_dependency_that_is_only_polled_is_not_exercised_and_a_spare_replica_is_harmless(
        string page,
        string status,
        ExitCode expected
    )
    {
        AddToWeb("\"Polled\": \"{api.bindings.http.url}\"");
        await _site.RunAsync("import", "m.json", "--omit=admin", "--page", page);
        _site.Write(
            "two.yaml",
            ReadFile("imported.yaml")
                .MustReplace("  api:\n", "  api:\n    replicas: 2\n")
                .MustReplace("api-1", "api")
        );

        (int exit, string output) = await _site.RunAsync(
            "survey two.yaml --fault api:one-down --fault-for 6s --recover-for 3s --seed 2 --jobs 1"
                .Split(' ')
                .Concat(["-o", "json", "--fail-on", "errors > 5%"])
                .ToArray()
        );

        Assert.Equal(
            (status, (int)expected),
            ($"{JsonIn(output)["variants"]![0]!["rows"]![1]!["status"]}", exit)
        );
    }

    [SlowFact]
    public async Task An_AppHost_is_not_built_if_code_is_refused()
    {
        _site.Write("Host.csproj", "<Project Sdk=\"Aspire.AppHost.Sdk\" />");

        (int exit, string output) = await _site.RunAsync("import", ".", "--no-extensions");

        Assert.Equal((int)ExitCode.WrongInput, exit);
        Assert.Contains("--no-extensions refuses", output);
    }

    [SlowTheory]
    [InlineData("idle")]
    [InlineData("throw")]
    public void An_application_without_its_dependency_neither_passes_nor_fails(string behaviour)
    {
        RunResult run = Run(
            Alone($"args: [{behaviour}]")
                + "assumptions: [{id: U1, path: components.app, value: incomplete, marks: unknown, reason: no sql}]"
        );

        Assert.Equal([Judgement.Unknown, Judgement.Unknown], run.Expectations.Select(one => one.Judgement));
    }

    [SlowTheory]
    [InlineData("start-period: 2s, may-finish: true", Judgement.Held, 3)]
    [InlineData("start-period: 2s", Judgement.Held, 4)]
    [InlineData("start-period: 1s, may-finish: true", Judgement.Failed, 3)]
    public void A_migration_may_crash_in_the_start_period_and_stays_stopped_after_it_succeeds(
        string keys,
        Judgement expected,
        int exits
    )
    {
        RunResult run = Run(Alone($"args: [migrate], restart-after: 1600ms, {keys}"));

        Assert.Equal(expected, run.Expectations[0].Judgement);
        Assert.Equal(exits, run.Happenings.Single(one => one.Name == "application-exited").Count);
    }

    [SlowFact]
    public void A_page_is_no_evidence_of_consistency()
    {
        RunResult run = Run(
            Alone("args: [pages], endpoints: {home: {get: /site}}")
                .Replace("[]", "[{name: users, target: app, rate: 2/s, mix: {read: 100%}}]")
                + "expect: [{that: history(users) is linearizable}, {that: availability > 50%}]"
        );

        Assert.Equal(
            [Judgement.Held, Judgement.Unknown, Judgement.Held],
            run.Expectations.Select(one => one.Judgement)
        );
    }

    private static JsonNode JsonIn(string output) => JsonNode.Parse(output[..(output.LastIndexOf('}') + 1)])!;

    private string ReadFile(string name) => File.ReadAllText(_site.PathOf(name));

    private void AddToWeb(string variables) =>
        _site.Write("m.json", ReadFile("m.json").MustReplace("\"Backend\"", variables + ", \"Backend\""));
}
