using Simulation.Applications.Servers;
using Simulation.Language.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.Tests.Applications.ServerScenarios;

namespace Simulation.Tests.Applications;

[Collection(Collection)]
public sealed class QueryInvariantTests
{
    [Theory]
    [InlineData(">\n-- note\nselect 1", true)]
    [InlineData(">-\nselect 1 -- it's\n-- more\nwhere false", true)]
    [InlineData("select 1 -- note\nwhere false", true)]
    [InlineData("'select ''a'' -- note\nwhere false'", true)]
    [InlineData("\"select \\\"a\\\" -- note\nwhere false\"", true)]
    [InlineData("|\nselect 1 -- note\nwhere false", false)]
    [InlineData(">\nselect 1\nwhere false -- note\n-- more", false)]
    [InlineData(">\nselect 1 -- note\n\nwhere false", false)]
    [InlineData(">\nselect 1 -- note\n  where false", false)]
    [InlineData(">\nselect '--', $$--$$ /* -- */\nwhere false", false)]
    public void A_comment_that_hides_folded_lines_is_reported_also_in_the_stored_scenario(
        string sql,
        bool isHidden
    )
    {
        Requirement.Linux("the options of real servers");
        string block = sql.Replace("\n", "\n          ", StringComparison.Ordinal);
        foreach ((string query, string rest) in new[] { (block, ""), ("${q}", "params:\n  q: " + block) })
        {
            var scenario = Load(
                Scenario(ApplicationScenarios.App, $"      it:\n        sql: {query}") + rest
            );

            Assert.Equal(
                isHidden ? [ProblemSeverity.Warning] : [],
                scenario.Found.Select(one => one.Severity)
            );
            Assert.Equal(
                isHidden,
                Load(scenario.Runs[0].Scenario!.Resolved).Problems(false).Contains("cannot pass")
            );
        }
    }

    [Theory]
    [InlineData("-- note\nselect '--' -- it's\nfrom t", "select '--' \nfrom t")]
    [InlineData("select 'open -- quote", "select 'open -- quote")]
    public void A_query_is_shown_without_its_line_comments(string sql, string expected) =>
        Assert.Equal(expected, new QueryInvariantOptions { Sql = sql }.TextWithoutComments);

    [SlowFact]
    public void Replies_are_compared_by_their_types_and_need_a_result_set()
    {
        (string Sql, string Expected, Judgement Verdict)[] cases =
        [
            ("select 0.00, true, 1e20::float8, null", "0, true, 100000000000000000000, NULL", Judgement.Held),
            (
                "values ('a, b', -0.50, false), ('c; d', 10, true)",
                @"a, b, -.5, f\nc; d, 1e1, t\n",
                Judgement.Held
            ),
            ("select 1 + 1e-40", "1", Judgement.Failed),
            ("select 10", "1", Judgement.Failed),
            ("select -1", "1", Judgement.Failed),
            ("select '1.0'::text", "1", Judgement.Failed),
            ("select 't'::text", "true", Judgement.Failed),
            ("select false", "true", Judgement.Failed),
            ("select null::int", "0", Judgement.Failed),
            ("select 0", "", Judgement.Failed),
            ("select ''", "NULL", Judgement.Failed),
            ("select 1", "1; 1", Judgement.Failed),
            ("-- select 1", "", Judgement.Unknown),
            ("set work_mem = 100", "", Judgement.Unknown),
            ("select 1 -- note\n        + 1", "1", Judgement.Unknown),
        ];
        string invariants = string.Join(
            '\n',
            cases.Select(
                (one, index) => $"      i{index}: {{sql: \"{one.Sql}\", equals: \"{one.Expected}\"}}"
            )
        );

        RunResult run = Load(Scenario(ProgramOf("postgres"), invariants))
            .Runs[0]
            .Run(new() { SkipsRepeat = true })!;

        Assert.Equal(cases.Select(one => one.Verdict), run.Expectations.Skip(1).Select(one => one.Judgement));
    }

    private static string Scenario(string program, string invariants) =>
        Script("", "", "a 1 select 1")
            .Replace(
                " {  }",
                $"\n    kind: postgres\n    program: {program}\n    invariants:\n{invariants}",
                StringComparison.Ordinal
            );
}
