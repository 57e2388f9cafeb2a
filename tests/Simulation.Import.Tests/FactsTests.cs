using Simulation.Import.Model;
using Simulation.Import.Writing;
using Simulation.Reports.Files;
using static Simulation.Import.Tests.TestSpan;

namespace Simulation.Import.Tests;

public sealed class FactsTests : ImportTestBase
{
    private static readonly TestSpan[] Traces =
    [
        .. Repeat(60, index =>
            Server(
                "web",
                index % 2 == 0 ? "GET /a" : "GET /b",
                0,
                40 + index,
                Call("catalog", "GET /", 1, 11),
                Call("Catalog.V2", "GET /", 12, 22)
            )
        ),
    ];

    [Fact]
    public void Facts_override_traces_and_a_conflict_names_both_sources()
    {
        ImportedSystem system = Import(
            Traces,
            """
            services:
              web: {workers: 12, queue: {limit: 30}, replicas: 2}
            calls:
              web/get-a -> catalog: {optional: false}
              web -> catalog: {timeout: 800ms, retry: {max: 1}, optional: true}
            clients: {timeout: 4s}
            aliases: {Catalog.V2: catalog}
            """
        );

        ServiceModel web = Service(system, "web");
        Assert.Equal((12, 30, 2), (web.Workers.Value, web.QueueLimit.Value, web.Replicas.Value));
        Assert.Equal(["catalog*2", "catalog*2"], web.Endpoints.Select(StepsOf));
        Assert.Equal([false, true], web.Dependencies.Select(call => call.IsOptional.Value));
        Assert.All(web.Dependencies, call =>
            Assert.Equal((800 * Millisecond, 1), (call.Timeout.Value, call.Retry.Value?.Max))
        );
        Assert.Equal(4000 * Millisecond, system.Model.ClientTimeout.Value);
        Assert.Equal(
            ["web replicas: using 2 (stated: facts.yaml:2), not 1 (observed: 1 instance)"],
            system.Log.Conflicts
        );
    }

    [Fact]
    public void Each_assumption_has_the_alternative_that_the_traces_suggest()
    {
        Assert.Equal(
            ["A1 1", "A2 true", "A3 30ms"],
            DraftOf(Import(Traces))
                .Assumed.Where(one => one.Alternative is not null)
                .Select(one => $"{one.Assumption.Id} {one.Alternative}")
                .Distinct(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("true", true)]
    [InlineData("false", false)]
    public void An_optional_call_is_assumed_to_add_no_load_when_it_fails(string optional, bool isListed) =>
        Assert.Equal(
            isListed,
            DraftOf(Import(Traces, $"calls:\n  web -> catalog: {{optional: {optional}}}"))
                .Assumed.Exists(one => one is { Assumption.Id: "A14", Subject: "web -> catalog" })
        );

    [Fact]
    public void The_new_facts_file_states_nothing_until_its_lines_are_uncommented()
    {
        string template = FactsTemplate.Write(Import(Traces).Model);

        ImportedSystem confirmed = Import(
            Traces,
            template.Replace("\n  # ", "\n  ", StringComparison.Ordinal)
        );

        Assert.Equal(OutputOf(Import(Traces)), OutputOf(Import(Traces, template)));
        Assert.Equal(
            ["A6", "A7", "A9"],
            DraftOf(confirmed).Assumed.Select(one => one.Assumption.Id).Distinct(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("service: {}", "1:1: unknown key 'service'; did you mean 'services'?")]
    [InlineData("services:\n  wbe: {workers: 1}", "2:3: unknown service 'wbe'; did you mean 'web'?")]
    [InlineData("services:\n  web: {wokers: 1}", "2:9: unknown key 'wokers'; did you mean 'workers'?")]
    [InlineData(
        "services:\n  web: {workers: 0}",
        "2:18: 'workers' must be an integer of at least 1, or unlimited, not '0'"
    )]
    [InlineData("services:\n  web: {queue: 30}", "2:16: expected a map, such as {limit: 30}")]
    [InlineData("services:\n  web: {}\n  web: {}", "3:3: 'web' is given twice")]
    [InlineData(
        "calls:\n  web -> catalog: {timeout: 800}",
        "2:29: 'timeout' must be a duration from 10ms to 1d"
    )]
    [InlineData("calls:\n  web -> catalog: {retry: {max: 1, backoff: fast}}", "2:45: 'backoff' must be")]
    [InlineData("calls:\n  web catalog: {}", "2:3: 'web catalog' is not a call")]
    [InlineData(
        "calls:\n  catalog -> web: {optional: true}",
        "2:3: no input shows the call 'catalog -> web'"
    )]
    [InlineData("calls:\n  catalog -> web: {probability: 1%}", "2:3: 'catalog -> web' would close a cycle")]
    [InlineData(
        "calls:\n  web/get-c -> catalog: {}",
        "2:3: web has no endpoint 'get-c'; did you mean 'get-a'?"
    )]
    [InlineData(
        "aliases: {catalgo: web}",
        "1:11: no service or workload is named 'catalgo'; did you mean 'catalog'?"
    )]
    [InlineData("services:\n\tweb: {}", "2:1: malformed YAML")]
    public void An_error_has_a_position_and_a_suggestion(string facts, string expected) =>
        Assert.StartsWith(
            "facts.yaml:" + expected,
            ErrorOf(() => Import(Traces, facts)),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("test.yaml", "test.yaml")]
    [InlineData("test/web.get-a.csv", "*.csv")]
    public void An_edit_to_the_scenario_or_a_table_is_detected(string edited, string reported)
    {
        OutputFiles files = new(Folder, "test", AtomicFiles.Write);
        ScenarioDraft draft = DraftOf(Import(Traces));
        files.Write(draft);
        File.WriteAllText(
            files.ScenarioPath,
            File.ReadAllText(files.ScenarioPath).ReplaceLineEndings("\r\n")
        );
        Assert.Null(files.FindEdited(draft.Tables.Keys));

        File.AppendAllText(Path.Combine(Folder, edited), "1s\n");

        Assert.EndsWith(reported, files.FindEdited(draft.Tables.Keys), StringComparison.Ordinal);
    }

    [Fact]
    public void A_new_import_deletes_only_the_tables_that_the_last_one_wrote()
    {
        OutputFiles files = new(Folder, "test", AtomicFiles.Write);
        files.Write(DraftOf(Import(Traces)));
        string own = Write("test/mine.csv", "1ms\n");

        files.Write(DraftOf(Import(Repeat(40, _ => Server("web", "GET /", 0, 1)))));

        Assert.Equal([Path.GetFullPath(own)], Directory.GetFiles(files.TablesPath));
    }
}
