using Simulation.Catalogue;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Checks that the write audit follows the flows that an extension declares.</summary>
public sealed class WriteFlowTests
{
    [Theory]
    [InlineData(0, "missed_writes == 0")]
    [InlineData(7, "missed_writes == 7")]
    public void The_audit_counts_the_writes_that_an_extension_does_not_relay(int skipped, string expectation)
    {
        LoadResult loaded = Load($"skipped: {skipped}", expectation);

        TestScenario.AssertHeld(TestScenario.RunWithNamedModels(Assert.Single(loaded.Cells)));
    }

    [Theory]
    [InlineData("other")]
    [InlineData("front")]
    public void A_flow_to_a_component_that_is_not_a_dependency_is_reported(string target)
    {
        Problem problem = Assert.Single(Load($"declared-copy: {target}", "availability == 100%").Problems);

        Assert.Equal(
            $"a write flow of 'front' names '{target}', which is not one of its dependencies",
            problem.Message
        );
        Assert.Equal(9, problem.Where.Line);
    }

    private static LoadResult Load(string option, string expectation) =>
        ScenarioLoader.Load(
            "mirror.yaml",
            $$"""
            scenario: v1
            name: mirror
            duration: 8s
            warmup: 3s
            topology: {regions: {lab: {nodes: 3} } }
            components:
              main: {kind: kv-store, protocol: raft}
              copy: {kind: kv-store, protocol: raft}
              front: {kind: mirror, {{option}} }
            workload: [{name: w, target: front, rate: 10/s, mix: {read: 0%, write: 100%} }]
            expect: [{that: {{expectation}} }]
            """,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds with
                {
                    Components = [.. LabCatalog.Kinds.Components, new MirrorDefinition().ToKind()],
                },
                ReadFile = _ => null,
            }
        );

    private sealed record MirrorOptions
    {
        [Option("The number of writes that are not copied.")]
        public int Skipped { get; init; }

        [Option("The target that the flow names.")]
        public string DeclaredCopy { get; init; } = "copy";
    }

    private sealed class MirrorDefinition : ComponentDefinition<MirrorOptions>
    {
        public override string Name => "mirror";

        public override string Summary => "Writes to one store, and copies each write to another.";

        public override bool HoldsData => false;

        public override IReadOnlyList<string> Dependencies(MirrorOptions options) => ["copy", "main"];

        public override IReadOnlyList<WriteFlow> WriteFlows(MirrorOptions options, string name) =>
            [
                WriteFlow.Forward("main"),
                WriteFlow.Relay("main", options.DeclaredCopy) with
                {
                    IsOwnWritesOnly = true,
                },
            ];

        public override Component Deploy(ComponentDeployment deployment, MirrorOptions options)
        {
            Node node = deployment.World.Topology.Nodes[0];
            ProcessRef mirror = deployment.World.Deploy(node, deployment.Name, () =>
                new Mirror(deployment, options.Skipped)
            );
            Component main = deployment.Find("main");
            return new Component(deployment.Name, "a mirror", [mirror], main.Truth)
            {
                Holders = main.Holders,
                Backlog = () => [],
            };
        }
    }

    /// <summary>Fails to copy some writes after the warm-up.</summary>
    private sealed class Mirror(ComponentDeployment deployment, int skipped) : Process
    {
        private ClientContext _context = null!;
        private IComponentClient _main = null!;
        private IComponentClient _copy = null!;
        private int _skipsLeft = skipped;

        protected override void OnStart()
        {
            _context = new ClientContext(Address, OnStored) { Caller = deployment.Name };
            _main = deployment.Find("main").CreateClient(_context);
            _copy = deployment
                .Find("copy")
                .CreateClient(new ClientContext(Address, _ => { }) { Caller = deployment.Name });
        }

        protected override void OnMessage(ProcessRef source, object message)
        {
            if (message is KvRequest request)
            {
                _main.Begin(_context.Forward(request), 1.Seconds, (source, request));
            }
        }

        private void OnStored(CallResult result)
        {
            (ProcessRef client, KvRequest request) = ((ProcessRef, KvRequest))result.State!;
            Send(client, result.Reply with { Operation = request.Operation });
            if (World.Loop.Now < SimTime.Zero + 4.Seconds || _skipsLeft-- <= 0)
            {
                _copy.Begin(_context.Forward(request), 5.Seconds);
            }
        }
    }
}
