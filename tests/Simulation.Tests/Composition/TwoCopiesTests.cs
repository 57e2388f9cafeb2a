namespace Simulation.Tests.Composition;

/// <summary>Runs two copies of the systems that random architectures do not contain.</summary>
public sealed class TwoCopiesTests
{
    private const string Users = "rate: 2/s, mix: {read: 100%}, target: ";
    private const string Cluster =
        "@-shop: {kind: cluster, runs-on: [@-a1, @-a2, @-a3], deployments: {web: {replicas: 3, "
        + "service: {cold-start: 2s}, budget: {max-unavailable: 1}}, db: {replicas: 0}}}";

    private static readonly Dictionary<string, TwoCopies> Systems = new(StringComparer.Ordinal)
    {
        ["rollout"] = Copies([Cluster], "@-shop.web", "rollout, component: @-shop.web"),
        ["drain"] = Copies([Cluster], "@-shop.web", "node-drain, component: @-shop, nodes: [@-a1], for: 30s"),
        ["missing image"] = Copies(
            [Cluster],
            "@-shop.web",
            "image-missing, component: @-shop.web, for: 20s",
            "rollout, component: @-shop.web"
        ),
        ["gitops"] = Copies(
            [
                Cluster,
                "@-git: {kind: gitops, cluster: @-shop, runs-on: @-b1, repository: @-b2, self-heal: true, "
                    + "poll: 5s, jitter: 1s, commits: [{at: 25s, set: {web.version: v2}}]}",
            ],
            "@-shop.web",
            "manual-edit, component: @-git, set: {web.replicas: 1}"
        ),
        ["operator"] = Copies(
            [
                Cluster,
                "@-dbs: {kind: operator, runs: @-shop.db, runs-on: [@-b1], "
                    + "objects: [{name: orders, members: 1, from: 16s}]}",
            ],
            "@-shop.web",
            "operator-fault, component: @-dbs, pattern: crash, gap: 5s"
        ),
        ["monitoring"] = Copies(
            [
                Cluster,
                "@-watch: {kind: monitoring, runs-on: @-b1, targets: [@-shop.web], scrape: 2s, evaluate: 2s, "
                    + "alerts: [{name: @-down, expr: \"up == 0\"}]}",
            ],
            "@-shop.web",
            "crash, nodes: [@-a2], for: 20s"
        ),
        ["mesh"] = Copies(
            [
                "@-api: {kind: service, runs-on: [@-a1, @-a2, @-a3], endpoints: {main: {}}}",
                "@-front: {kind: service, runs-on: [@-b1], calls: [@-api]}",
                "@-net: {kind: mesh, of: [@-front, @-api], runs-on: [@-b2], sidecars: processes, outliers: {}}",
            ],
            "@-front",
            "sidecar-crash, component: @-net, of: [@-api], count: 1, for: 10s",
            "wrong-rule, component: @-net, to: @-api, refuse: 50%, for: 5s"
        ),
        ["resharding"] = Copies(
            ["@-db: {kind: database, shards: 2, runs-on: [@-a1, @-a2, @-a3]}"],
            "@-db",
            "add-shard, component: @-db",
            "leader-kill, regions: [@], for: 5s"
        ),
        ["model registry"] = Copies(
            [
                "@-web: {kind: service, runs-on: [@-a1, @-a2], batch: {max: 8}}",
                "@-meta: {kind: kv-store, protocol: raft, runs-on: [@-b1]}",
                "@-ranker: {kind: model-registry, runs-on: [@-b2], store: @-meta, serve: @-web, poll: 3s, "
                    + "versions: {v1: {load: 1s}, v2: {load: 1s}}, moves: [{at: 5s, to: v2}], drift: {}}",
            ],
            "@-web",
            "feature-null, component: @-ranker, for: 5s"
        ),
        ["membership"] = Copies(
            ["@-group: {kind: membership, runs-on: [@]}", "@-web: {kind: service, runs-on: [@]}"],
            "@-web",
            "crash, nodes: [@-a1], for: 10s"
        ),
    };

    public static TheoryData<string> Names { get; } = [.. Systems.Keys];

    [SlowTheory]
    [MemberData(nameof(Names))]
    public void Each_copy_reports_what_it_reports_alone(string system)
    {
        string? difference = Systems[system].FindDifference();

        Assert.True(difference is null, $"{difference}\n{Systems[system].Together}");
    }

    [SlowFact]
    public void Copies_that_share_a_node_differ_from_one_alone() =>
        Assert.NotNull(
            Copies(
                    ["@-web: {kind: service, runs-on: [east-a1]}"],
                    "@-web",
                    "crash, nodes: [east-a1], for: 5s"
                )
                .FindDifference()
        );

    private static TwoCopies Copies(string[] components, string target, params string[] faults) =>
        new(
            TimeSpan.FromSeconds(60),
            components,
            Users + target,
            [.. faults.Select((keys, index) => (TimeSpan.FromSeconds(15 + index), $"inject: {keys}"))]
        );
}
