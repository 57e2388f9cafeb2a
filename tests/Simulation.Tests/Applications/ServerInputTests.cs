using System.Text.RegularExpressions;
using Simulation.Catalogue;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Testing;
using static Simulation.Tests.Applications.ApplicationScenarios;
using static Simulation.Tests.Applications.ServerScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Tests the errors for real servers. Loading starts no server, so any file serves as its program.</summary>
public sealed class ServerInputTests
{
    private const int ServerLine = 6;

    public ServerInputTests() => Requirement.Linux("the options of real servers");

    [Theory]
    [InlineData("postgres", "settings: {listen_addresses: '*'}", "the simulation depends on it")]
    [InlineData("postgres", "settings: {Archive_Command: cp}", "cannot start programs")]
    [InlineData("postgres", "settings: {include: other.conf}", "private folder")]
    [InlineData("postgres", "settings: {'a = 1 #': 2}", "not the name of a setting")]
    [InlineData("postgres", "settings: {work_mem: \"1MB\\nssl = on\"}", "needs a single value")]
    [InlineData("postgres", "databases: ['a\"; drop']", "cannot be a database")]
    [InlineData("postgres", "settings: {fsync: off}", "cannot be set")]
    [InlineData("postgres", "init: absent.sql", "absent.sql does not exist")]
    [InlineData("postgres", "locale: en US", "not the name of a locale")]
    [InlineData("postgres", "databases: []", "one or more")]
    [InlineData("postgres", "extensions: ['a b']", "not the name of an extension")]
    [InlineData("postgres", "replicas: 6", "5")]
    [InlineData("postgres", "replicas: 2, ttl: 20s", "loop_wait + 2 * retry_timeout <= ttl")]
    [InlineData("postgres", "synchronous_mode: true", "has no effect without 'replicas: 2'")]
    [InlineData("postgres", "invariants: {a: {command: PING}}", "write sql:")]
    [InlineData("postgres", "invariants: {a: {sql: table t, database: b}}", "no database 'b'")]
    [InlineData("postgres", "stored: {sql: table t}", "there is none")]
    [InlineData("postgres", "stored: {sql: table t, workload: w}", "'w' is not a workload")]
    [InlineData("redis", "settings: {port: 7000}", "the simulation depends on it")]
    [InlineData("redis", "settings: {maxmemory: 1mb --port 7000}", "needs a single value")]
    [InlineData("redis", "settings: {requirepass: x}", "without a password")]
    [InlineData("redis", "invariants: {a: {sql: table t}}", "write command:")]
    [InlineData("redis", "replicas: 2, down-after: 5s, down-after-milliseconds: 5000", "keep one of them")]
    [InlineData("postgres", "failsafe_mode: true", "'product: patroni'")]
    [InlineData("redis", "down-after: 5s", "has no effect")]
    public void An_invalid_option_is_reported_at_its_line(string kind, string keys, string message)
    {
        Problem problem = Assert.Single(Load(Script($"kind: {kind}, program: {App}, {keys}", "", "a")).Found);

        Assert.Contains(message, $"{problem.Message} {problem.Suggestion}", StringComparison.Ordinal);
        Assert.Equal(ServerLine, problem.Where.Line);
    }

    [Theory]
    [InlineData("postgres", "ttl: 40, loop_wait: 5", "ttl: 40s, loop_wait: 5s")]
    [InlineData("postgres", "synchronous_mode: on", "synchronous_mode: true")]
    [InlineData("postgres", "maximum_lag_on_failover: 2048", "maximum_lag_on_failover: 2KiB")]
    [InlineData("redis", "down-after-milliseconds: 5000", "down-after: 5s")]
    public void A_server_accepts_the_spellings_of_its_model(string kind, string vendors, string own)
    {
        Assert.Equal(OptionsOf(kind, own), OptionsOf(kind, vendors));
        Assert.NotEqual(OptionsOf(kind, ""), OptionsOf(kind, vendors), StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("postgres", "patroni", "ttl loop_wait retry_timeout maximum_lag_on_failover")]
    [InlineData("postgres", "patroni", "synchronous_mode synchronous_mode_strict")]
    [InlineData("redis", "redis-sentinel", "down-after-milliseconds")]
    public void A_server_has_the_defaults_of_its_model(string kind, string product, string names)
    {
        IEnumerable<string> keys = names
            .Split(' ')
            .Select(name =>
                $"{name}: {LabCatalog.Kinds.FindModel(product)!.Settings.Single(one => one.Name == name).Default}"
            );

        Assert.Equal(OptionsOf(kind, ""), OptionsOf(kind, string.Join(", ", keys)));
    }

    [Theory]
    [InlineData("faults: [{id: f, at: 1s, inject: bit-rot}]", "files of the real server")]
    [InlineData("swarm: {faults: [compaction-stall]}", "never draws")]
    [InlineData("expect: [{that: never leader-elected}]", "cannot fail")]
    public void An_experiment_that_a_single_server_cannot_take_gets_a_warning(string block, string message) =>
        Assert.Contains(
            message,
            Assert.Single(Load(Script($"kind: redis, program: {App}", block, "a")).Found).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("postgres")]
    [InlineData("redis")]
    public void A_forced_promotion_on_a_single_server_gets_a_warning(string kind)
    {
        string text = Script(
            $"kind: {kind}, program: {App}",
            "faults: [{id: f, at: 1s, inject: forced-split-brain}]",
            "a"
        );

        Assert.Contains(
            "promotes a replica only",
            Assert.Single(Load(text).Found).Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("kind: postgres, program: no-such-server", "apt install postgresql")]
    [InlineData("kind: redis, program: ./missing", "missing does not exist")]
    [InlineData("kind: postgres, program: ., product: patroni", "remove 'product' to run the real server")]
    [InlineData("kind: valkey", "'kind: redis' to run the real server")]
    [InlineData("product: postgres", "'kind: postgres' to run the real server")]
    [InlineData("product: patroni", "kind postgres, redis")]
    public void A_missing_server_or_a_model_in_its_place_gets_a_suggestion(string keys, string message) =>
        Assert.Contains(Load(Script(keys, "", "a")).Found, problem =>
            $"{problem.Message} {problem.Suggestion}".Contains(message, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("{db}", "{db.ap}", "did you mean 'db.app'?")]
    [InlineData("workload: []", "workload: [{name: w, target: db, rate: 1/s}]", "'product: patroni'")]
    [InlineData(
        "workload: []",
        "workload: []\ntopology: {regions: {r: {nodes: [one, db]}}}",
        "rename the node"
    )]
    public void A_wrong_use_of_a_server_gets_a_suggestion(string valid, string invalid, string suggestion)
    {
        string text = Script($"kind: postgres, program: {App}", "", "a").MustReplace(valid, invalid);

        Assert.Contains(suggestion, Assert.Single(Load(text).Found).Suggestion, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kind: postgres")]
    [InlineData("kind: redis, settings: {loadmodule: my.so}")]
    public void A_server_is_refused_where_user_code_is(string keys)
    {
        string text = $"scenario: v1\nname: it\nduration: 1s\ncomponents: {{db: {{{keys}}}}}\nworkload: []\n";

        Problem problem = Assert.Single(Load(text, refusal: "this is a test").Found);

        Assert.Equal(ProblemCode.Extension, problem.Code);
    }

    [Theory]
    [InlineData("postgres", "lost-update.yaml")]
    [InlineData("postgres", "failover.yaml")]
    [InlineData("redis", "lock.yaml")]
    [InlineData("redis", "stale-cache.yaml")]
    [InlineData("published-bugs", "npgsql-4605.yaml")]
    [InlineData("published-bugs", "npgsql-4654.yaml")]
    [InlineData("published-bugs", "npgsql-5191.yaml")]
    public void A_sample_scenario_is_valid(string sample, string file)
    {
        string text = File.ReadAllText(Repository.PathOf("src", "samples", sample, file));
        text = Regex.Replace(text, @"app: \S+\.dll", "app: " + App);
        text = Regex.Replace(text, @"\{(?=kind: (postgres|redis))", $"{{program: {App}, ");
        text = Regex.Replace(text, @"(?<=    kind: (postgres|redis))\n", $"\n    program: {App}\n");

        Assert.DoesNotContain(Load(text).Found, problem => problem.Code != ProblemCode.UnusedParameter);
    }

    [SlowTheory]
    [InlineData("postgres", "settings: {work_mem: lots}", "invalid value for parameter \"work_mem\"")]
    [InlineData("postgres", "settings: {work_men: 1MB}", "unrecognized configuration parameter \"work_men\"")]
    [InlineData("postgres", "extensions: [vectr]", "extension \"vectr\" is not available")]
    [InlineData("postgres", "locale: english", "no locale 'english'")]
    [InlineData("postgres", "locale: xx_XX.utf8", "such as en-US")]
    [InlineData("redis", "settings: {maxmemory: lots}", "argument must be a memory value")]
    public void The_servers_own_error_is_reported_at_its_key(string server, string keys, string message)
    {
        string text = Script($"{KeysOf(server)},\n    {keys}", "", "a");

        CommandFailure failure = Assert.Throws<CommandFailure>(() => Load(text).Runs[0].Run(new RunWishes()));

        Assert.Contains($"it.yaml:{ServerLine + 1}:", failure.Message, StringComparison.Ordinal);
        Assert.Contains(message, failure.Message, StringComparison.Ordinal);
    }

    [SlowFact]
    public void Another_program_is_not_taken_for_the_server()
    {
        string text = Script($"kind: postgres, program: {ProgramOf("redis")}", "", "a");

        CommandFailure failure = Assert.Throws<CommandFailure>(() => Load(text).Runs[0].Run(new RunWishes()));

        Assert.Contains("is not PostgreSQL 15 or later", failure.Message, StringComparison.Ordinal);
    }

    private static string OptionsOf(string kind, string keys) =>
        Load(Script($"kind: {kind}, program: {App}, replicas: 2, {keys}", "", "a"))
            .Runs[0]
            .Scenario!.Components.Single(one => one.Name == "db")
            .Options.ToString()!;
}
