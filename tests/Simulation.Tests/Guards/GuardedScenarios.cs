namespace Simulation.Tests.Guards;

/// <summary>Scenarios that name user code or files.</summary>
internal static class GuardedScenarios
{
    public const string Head = "scenario: v1\nname: guarded\nduration: 2s\n";

    public const string Plain =
        Head
        + "components: {db: {kind: kv-store, protocol: raft}}\nworkload: [{name: users, target: db, rate: 5/s}]\n";

    public const string RestlessComponent =
        Head
        + "extensions: [My.dll]\ncomponents: {it: {kind: restless}}\ntopology: {regions: {eu: {nodes: 1}}}\n"
        + "workload: []\n";

    public static string WithPolicy(string type) =>
        Head
        + $$"""
            components:
              stock: {kind: service}
              page: {kind: service, calls: [stock], policy: {type: {{type}}, assembly: My.dll} }
            workload: [{name: users, target: page, rate: 5/s}]
            """;

    public static string WithReconciler(string type) =>
        Head.MustReplace("2s", "60s")
        + $$"""
            topology: {regions: {eu: {nodes: 3} } }
            components:
              db: {kind: kv-store, protocol: raft}
              shop: {kind: cluster, deployments: {db: {replicas: 0} } }
              op: {kind: operator, runs: shop.db, objects: [{name: a}], reconciler: {type: {{type}}, assembly: My.dll} }
            workload: []
            """;

    public static string WithRealSystem(string system) =>
        Plain + $"topology: {{regions: {{eu: {{nodes: [n1]}}}}}}\nreal: {{db: {system}}}\n";

    public static string WithLatencyFile(string path) =>
        Plain
        + $"topology: {{regions: {{eu: {{nodes: 3}}}}, links: [{{within: [eu], latency: {{empirical: '{path}'}}}}]}}\n";
}
