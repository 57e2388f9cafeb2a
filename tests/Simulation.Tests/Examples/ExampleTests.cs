using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Simulation.Checkers;
using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Examples;

/// <summary>Checks that the code in <c>src/docs/extending.md</c> works.</summary>
public sealed class ExampleTests
{
    public static TheoryData<string> Files { get; } =
    [
        "EveryNthLost.cs",
        "SingleCopy.cs",
        "Proxy.cs",
        "ChangeFeed.cs",
        "Mirror.cs",
        "NeverDecreasing.cs",
        "PatientCalls.cs",
    ];

    [Theory]
    [InlineData("EveryNthLost.cs")]
    [InlineData("SingleCopy.cs")]
    [InlineData("Proxy.cs")]
    [InlineData("NeverDecreasing.cs")]
    [InlineData("PatientCalls.cs")]
    public void The_guide_shows_the_example_verbatim(string file)
    {
        string guide = File.ReadAllText(Repository.PathOf("src", "docs", "extending.md"));
        string code = File.ReadAllText(PathOf(file));
        string shown = code[code.IndexOf("/// <summary>", StringComparison.Ordinal)..];

        Assert.Contains($"```csharp\n{shown}```\n", guide, StringComparison.Ordinal);
    }

    [SlowTheory]
    [MemberData(nameof(Files))]
    public void An_example_compiles_against_only_the_lowest_layers(string file)
    {
        string[] layers =
        [
            "Simulation.Kernel.dll",
            "Simulation.Histories.dll",
            "Simulation.Components.dll",
            "Simulation.Checkers.dll",
        ];
        string framework = Path.GetDirectoryName(typeof(object).Assembly.Location)!;
        IEnumerable<string> assemblies = Directory
            .GetFiles(framework, "System*.dll")
            .Concat(Directory.GetFiles(AppContext.BaseDirectory, "Polly*.dll"))
            .Append(Path.Combine(AppContext.BaseDirectory, "Akka.dll"))
            .Concat(layers.Select(layer => Path.Combine(AppContext.BaseDirectory, layer)));
        const string Implicit =
            "global using System; global using System.Collections.Generic; global using System.Linq;";

        CancellationToken stop = TestContext.Current.CancellationToken;
        CSharpCompilation compilation = CSharpCompilation.Create(
            "Example",
            [
                CSharpSyntaxTree.ParseText(Implicit, cancellationToken: stop),
                CSharpSyntaxTree.ParseText(File.ReadAllText(PathOf(file)), cancellationToken: stop),
            ],
            assemblies.Select(path => MetadataReference.CreateFromFile(path)),
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)
        );

        Assert.Empty(
            compilation.GetDiagnostics(stop).Where(problem => problem.Severity == DiagnosticSeverity.Error)
        );
    }

    [Fact]
    public void The_fault_drops_every_second_message_and_reports_the_count()
    {
        using ChatterWorld chatter = new();
        ScheduledFault fault = chatter.Schedule(
            EveryNthLost.Kind,
            new EveryNthLostOptions { Link = ["a", "b"], Nth = 2 }
        );

        chatter.Test.RunTo(2500.Milliseconds);

        int onFaultyLink = chatter.ReceivedDuring(1, 2).Count(pair => pair is "a>b" or "b>a");
        int onHealthyLink = chatter.ReceivedDuring(1, 2).Count(pair => pair is "a>c" or "c>a");
        Assert.InRange(onFaultyLink, (onHealthyLink / 2) - 1, (onHealthyLink / 2) + 1);
        Assert.Matches("^[1-9][0-9]* messages dropped$", fault.Effect.Line);
    }

    [Fact]
    public void The_component_returns_the_written_value()
    {
        using TestWorld test = new();
        test.World.Topology.AddNode("n1", new Place("", "lab", ""));
        GroundTruth truth = new();
        var store = (Component)
            SingleCopyDefinition.Kind.Deploy(
                new ComponentDeployment(test.World, "store", truth, []),
                new SingleCopyOptions { RunsOn = "n1" }
            );
        test.Add(
            "client",
            self =>
            {
                self.SendMessage(store.Replicas[0], CreateRequest(0, KvFunction.Write, Value.Of(7)));
                self.SendMessage(store.Replicas[0], CreateRequest(1, KvFunction.Read, Value.Nil));
            },
            (self, _, reply) => self.Log(((KvReply)reply).Result.ToString())
        );

        test.RunTo(10.Milliseconds);

        Assert.Equal(["2ms client null", "2ms client 7"], test.Lines.Order(StringComparer.Ordinal).Reverse());
        Assert.Single(truth.Changes);
    }

    [Fact]
    public void The_follower_catches_up_in_order_after_a_restart()
    {
        using TestWorld test = new();
        Node home = test.World.Topology.AddNode("n1", new Place("", "lab", ""));
        Node away = test.World.Topology.AddNode("n2", new Place("", "lab", ""));
        ProcessRef follower = test.World.Deploy(home, "follower", () => new ChangeFollower());
        test.World.Deploy(away, "feed", () => new ChangeFeed(follower, ["a", "b", "c"]));
        test.RunTo(1.Seconds);

        home.Crash(losesUnsynced: false);
        home.Restart();
        test.RunTo(1_001.Milliseconds);
        string lost = follower.Describe();
        test.RunTo(2.Seconds);

        Assert.Equal("", lost);
        Assert.Equal("a b c", follower.Describe());
    }

    [Theory]
    [InlineData("c1 read x=1 ok 0..1; c1 read x=2 ok 2..3; c2 read x=1 ok 4..5", true)]
    [InlineData("c1 read x=2 ok 0..1; c1 read x=1 ok 2..3", false)]
    public void The_checker_detects_decreasing_reads(string text, bool isHeld)
    {
        History history = HistoryLanguage.Parse(text.Replace("; ", "\n", StringComparison.Ordinal));

        Verdict verdict = NeverDecreasing
            .Checker.Check(new Inquiry(history, [NeverDecreasing.Model.Name], JudgeOptions.Default))
            .Single();

        Assert.Equal(isHeld, verdict is Verdict.Holds);
        Assert.Equal(NeverDecreasing.Checker.Name, NeverDecreasing.Model.Checker);
    }

    [Fact]
    public void The_policy_retries_calls_around_a_slow_replica()
    {
        RunResult result = TestScenario.Run(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: patient
                duration: 10s
                topology:
                  regions: {lab: {nodes: 3} }
                components:
                  backend: {kind: service, runs-on: [lab-1, lab-2], service-time: 1ms}
                  front:
                    kind: service
                    runs-on: [lab-3]
                    workers: 50
                    calls: [backend]
                    policy: {type: {{typeof(PatientCalls).FullName}}, assembly: {{typeof(PatientCalls).Assembly.Location}} }
                workload:
                  - {name: people, clients: {lab: 2}, target: front, rate: 50/s, keys: {count: 5, pick: uniform} }
                faults:
                  - {id: slow, at: 2s, for: 5s, inject: latency, nodes: [lab-1], add: 300ms}
                expect:
                  - that: availability >= 99%
                  - that: front.attempts / front.calls > 1.1
                """
            )[0]
        );

        Assert.All(result.Expectations, outcome => Assert.Equal(Judgement.Held, outcome.Judgement));
        Assert.Empty(result.Offences);
    }

    private static string PathOf(string file) =>
        Repository.PathOf("tests", "Simulation.Tests", "Examples", file);

    private static KvRequest CreateRequest(int operation, KvFunction function, Value argument) =>
        new(operation, Client: 1, operation + 1, function, "k", argument, Value.Nil);
}
