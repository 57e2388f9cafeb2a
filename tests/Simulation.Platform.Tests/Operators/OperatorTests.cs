using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Time;
using Simulation.Platform.Operators;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Operators;

/// <summary>Tests operators through scenario files.</summary>
public sealed class OperatorTests
{
    private static readonly string CustomReconciler =
        $"reconciler: {{type: {typeof(SparePod).FullName}, assembly: '{typeof(SparePod).Assembly.Location}'}}";

    [Theory]
    [InlineData(
        "runs: db",
        "'runs' must name a deployment of a cluster, such as shop.db, but 'db' is not one"
    )]
    [InlineData(
        "runs: shop",
        "'runs' must name a deployment of a cluster, such as shop.db, but 'shop' is not one"
    )]
    [InlineData(
        "runs: shop.web",
        "'shop.web' has its own pods, so the operator's pods would get no traffic: set 'replicas: 0' on it"
    )]
    [InlineData(
        "runs: shop.db, objects: [{name: a}, {name: a, from: 5s, until: 9s}, {name: a, from: 8s}]",
        "'a' has entries whose times overlap"
    )]
    [InlineData(
        "runs: shop.db, objects: [{name: a, from: 5s, until: 5s}]",
        "'until' must be later than 'from'"
    )]
    [InlineData(
        "runs: shop.db, planted: ignore-lease",
        "ignore-lease needs 'replicas' of 2 or more, because a single instance uses no lease"
    )]
    [InlineData(
        "runs: shop.db}\n  more: {kind: operator, runs: shop.db",
        "two operators manage 'stateful-group' in 'shop' and would undo each other's changes"
    )]
    public void Invalid_operator_options_are_rejected(string options, string problem) =>
        Assert.Contains(TestScenario.Problems(Text(options, "")), found => found == problem);

    [Fact]
    public void Class_that_does_not_implement_IReconciler_is_rejected() =>
        Assert.Contains(
            TestScenario.Problems(
                Text("runs: shop.db, " + CustomReconciler.MustReplace(nameof(SparePod), "OperatorTests"), "")
            ),
            problem =>
                problem.Contains("is not a class that implements IReconciler", StringComparison.Ordinal)
        );

    [Fact]
    public void Operator_creates_updates_and_deletes_groups_to_match_their_specs()
    {
        string options =
            "runs: shop.db, backup: 5s, objects: [{name: a, members: 2, until: 100s}, {name: b, members: 3}, "
            + "{name: b, members: 1, version: v2, from: 100s}]";

        AssertHeld(
            options,
            "max(databases.astray) == 0\n    during: 90s..100s",
            "max(databases.members-down) <= 1\n    during: 90s..180s",
            "max(databases.astray) == 0\n    during: 170s..180s",
            "databases.volumes-lost == 0"
        );
    }

    [Fact]
    public void Custom_reconciler_replaces_the_built_in_one() =>
        AssertHeld(
            $"runs: shop.db, {CustomReconciler}, objects: [{{name: a, members: 1}}]",
            "max(databases.astray) == 0\n    during: 90s..180s",
            "databases.reconciles > 2"
        );

    [Fact]
    public void Group_members_serve_requests_to_the_deployment() =>
        AssertHeld(
            "runs: shop.db, objects: [{name: a, members: 2}]",
            "availability == 100%\n    during: 60s..180s",
            "max(shop.ready{deployment=db}) == 2"
        );

    private static void AssertHeld(string options, params string[] expected) =>
        PlatformRun.AssertHeld(Text(options, ""), expected);

    private static string Text(string options, string expect) =>
        $$"""
            scenario: v1
            name: groups
            duration: 3m
            topology:
              regions: {eu: {nodes: 3} }
            components:
              db: {kind: kv-store, protocol: raft}
              shop: {kind: cluster, deployments: {db: {replicas: 0}, web: {} } }
              databases: {kind: operator, {{options}} }
            workload:
              - {name: buyers, clients: {eu: 1}, target: shop.db, rate: 5/s, mix: {read: 100%} }
            """
        + "\n"
        + expect;
}

/// <summary>A minimal reconciler that maintains only the first member of each group.</summary>
public sealed class SparePod : IReconciler
{
    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        if (view.Find(key) is not CustomObject group)
        {
            return null;
        }

        string name = group.MemberName(0);
        if (view.Find(new ObjectKey(VolumeClaim.KindName, name)) is null)
        {
            writer.Create(new VolumeClaim(name) { Group = group.Name });
        }

        if (view.Find(new ObjectKey(Pod.KindName, name)) is null)
        {
            var runs = (Deployment)view.All(Deployment.KindName).First();
            writer.Create(
                new Pod(name)
                {
                    Owner = key,
                    Deployment = runs.Name,
                    Version = group.Version,
                    Requests = runs.Requests,
                }
            );
        }

        return null;
    }
}
