using System.CommandLine;
using System.Text.Json;
using Simulation.Cli;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;

namespace Simulation.Tests.Cli;

public sealed class SharedFlagTests
{
    private const string Scenario = """
        duration: 1s
        params: {work: 1ms}
        matrix: {work: [1ms, 2ms]}
        topology: {regions: {dc: {nodes: 1}}}
        components: {api: {kind: service, service-time: "${work}"}}
        workload: [{name: users, target: api, rate: 20/s}]
        """;

    private static readonly string[] Loading =
    [
        "calibrate",
        "capacity",
        "compare",
        "real",
        "replay",
        "run",
        "shrink",
        "survey",
        "sweep",
        "validate",
        "vary",
    ];

    /// <summary>The released flags whose type of value depends on the command, each with the reason.</summary>
    private static readonly (string Flag, string Reason)[] Ambiguous =
    [
        ("--fail-on", "bench takes one percentage, and the others take rules"),
        ("--fault", "survey takes patterns, and the others take one id"),
        ("--listen", "serve has a separate --port"),
        ("--model", "check takes a list with commas, and bench models repeats the flag"),
        ("--only", "compare repeats the flag, and bench measures one part"),
        ("--survive", "capacity repeats the flag, and vary searches the layouts of one level"),
    ];

    public static TheoryData<string> LoadingCommands => [.. Loading];

    [Fact]
    public void Every_command_that_loads_a_scenario_has_all_loading_flags() =>
        AssertExactlyTheseHave(Loading, new ScenarioFlags(runLimit: null).All, anyOf: ["--set", "--params"]);

    [Fact]
    public void Every_command_that_runs_a_batch_has_all_batch_flags() =>
        AssertExactlyTheseHave(
            [
                "capacity",
                "compare",
                "learn",
                "models",
                "run",
                "shrink",
                "survey",
                "sweep",
                "vary",
                "worker",
                "ycsb",
            ],
            new BatchFlags().All,
            anyOf: ["--jobs", "--time-limit"]
        );

    [Fact]
    public void Every_command_has_the_verbose_flag() =>
        Assert.All(Commands(), command => Assert.Single(command.Options, option => option.Name == "-v"));

    [Fact]
    public void A_flag_takes_the_same_type_of_value_in_every_command() =>
        Assert.Empty(
            Commands()
                .SelectMany(command => command.Options)
                .GroupBy(
                    option => option.Name,
                    option => Nullable.GetUnderlyingType(option.ValueType) ?? option.ValueType,
                    StringComparer.Ordinal
                )
                .Where(types => types.Distinct().Count() > 1)
                .Select(types => types.Key)
                .Except(Ambiguous.Select(one => one.Flag), StringComparer.Ordinal)
        );

    [Theory]
    [MemberData(nameof(LoadingCommands))]
    public void The_loading_flags_reach_the_loader(string command)
    {
        (ScenarioSource plain, _) = FirstLoad(command);
        (ScenarioSource source, _) = FirstLoad(
            command,
            "--set=a=1",
            "--params=p.yaml",
            "--extension=e.dll",
            "--no-extensions"
        );

        Assert.Equal(
            ("a=1", "p.yaml", "e.dll"),
            (source.Sets.Single(), source.ParamsPath, source.Extensions.Single())
        );
        Assert.NotNull(source.ExtensionsRefused);
        Assert.Null(plain.ExtensionsRefused);
    }

    [Theory]
    [InlineData("run", "3", "1 2 3")]
    [InlineData("run", "7..9", "7 8 9")]
    [InlineData("compare", "3", "1 2 3")]
    [InlineData("compare", "7..9", "7 8 9")]
    public void Seeds_are_a_count_or_a_range(string command, string seeds, string expected)
    {
        List<ulong> ran = [];
        string[] rest = command == "run" ? ["--no-report"] : [];

        (int exit, _, _) = InProcessCli.Run(
            Scenario,
            _ => new ObservedLaboratory { BeforeRun = (run, options) => Record(ran, run, options) },
            [command, "-", "--seeds", seeds, "--jobs", "1", .. rest]
        );

        Assert.Equal((0, expected), (exit, string.Join(' ', ran.Distinct())));
    }

    [SlowTheory]
    [InlineData("survey - --fault api:down --no-report", "variants")]
    [InlineData("capacity - --for 20s --stall 0s", "designs")]
    public void Several_seeds_give_the_results_of_each_seed_alone(string command, string list)
    {
        string Run(string flags) =>
            InProcessCli.Run(OutputFolder.TwoDesigns, $"{command} {flags}".Split(' ')).Output;
        string[] Results(string seeds) =>
            [
                .. JsonElement
                    .Parse(Run($"{seeds} -o json"))
                    .GetProperty(list)
                    .EnumerateArray()
                    .Select(one => one.GetRawText()),
            ];
        (string[] seven, string[] eight) = (Results("--seed 7"), Results("--seed 8"));
        string[] expected = [seven[0], eight[0], seven[1], eight[1]];

        Assert.Equal(expected, Results("--seeds 7..8"));
        Assert.Equal(expected, Results("--seed 7 --seeds 2"));
        Assert.Contains("work=50ms seed=2", Run("--seeds 2"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("survey - --seeds 2 --list", "cannot be combined with --list")]
    [InlineData("capacity - --seeds 1..3 --seed 7", "--seed cannot be combined")]
    [InlineData("run - --seeds 0", "at least 1")]
    [InlineData("compare - --seeds 1..10001", "at most 10000")]
    [InlineData("run - --seeds 9..3", "the smaller one first")]
    [InlineData("run - --seeds 1..3 --seed 7", "--seed cannot be combined")]
    [InlineData("compare - --by world --time-limit 1m", "--time-limit does not apply")]
    public void A_value_that_cannot_be_followed_is_rejected(string line, string reason)
    {
        (int exit, _, string error) = InProcessCli.Run(Scenario, line.Split(' '));

        Assert.Equal(64, exit);
        Assert.Contains(reason, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("100", 1)]
    [InlineData("100..100", 100)]
    public void A_sweep_starts_at_seed_1_unless_it_gets_a_range(string seeds, ulong first) =>
        Assert.Equal(first, FirstLoad("sweep", "--seeds", seeds).Item1.Seed);

    private static RunWishes Record(List<ulong> seeds, PlannedRun run, RunWishes options)
    {
        seeds.Add(run.Seed);
        return options;
    }

    /// <summary>Runs a command until it loads its scenario.</summary>
    private static (ScenarioSource Source, string Error) FirstLoad(string command, params string[] flags)
    {
        ScenarioSource? first = null;
        void Stop(ScenarioSource source)
        {
            first = source;
            throw new CommandFailure(ExitCode.WrongInput, "stopped");
        }

        (_, _, string error) = InProcessCli.Run(
            "",
            _ => new ObservedLaboratory { BeforeLoad = Stop },
            [command, "hello-partition.yaml", .. flags]
        );
        Assert.True(first is not null, error);
        return (first, error);
    }

    private static void AssertExactlyTheseHave(string[] expected, Option[] flags, string[] anyOf)
    {
        List<Command> found = Commands()
            .FindAll(one => one.Options.Any(option => anyOf.Contains(option.Name)));
        Assert.Equal(expected, found.Select(command => command.Name).Order(StringComparer.Ordinal));
        Assert.Empty(
            from command in found
            from flag in flags
            where command.Options.Count(option => option.Name == flag.Name) != 1
            select $"{command.Name} {flag.Name}"
        );
    }

    private static List<Command> Commands()
    {
        using Shell shell = InProcessCli.CreateShell(TextWriter.Null, TextWriter.Null);
        return
        [
            .. CommandLine
                .CreateRootCommand(shell, new SampleLaboratory())
                .Subcommands.SelectMany(command => command.Subcommands.Prepend(command)),
        ];
    }
}
