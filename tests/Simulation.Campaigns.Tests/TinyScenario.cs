namespace Simulation.Campaigns.Tests;

/// <summary>A failing scenario whose trials take a few milliseconds.</summary>
internal static class TinyScenario
{
    private const string Text = """
        scenario: v1
        name: tiny
        duration: 5s
        topology:
          regions:
            lab: {nodes: [n1, n2, n3, n4, n5]}
          links:
            - within: [lab]
              latency: {p50: 1ms, p99: 4ms}
        components:
          store: {kind: kv-store, consistency: eventual}
        workload:
          - name: clients
            clients: {lab: 3}
            target: store
            rate: 60/s
            keys: {count: 3}
            mix: {read: 50%, write: 50%}
        expect:
          - that: history(clients) is linearizable
        """;

    /// <summary>Writes the scenario file and returns its path.</summary>
    /// <param name="folder">The destination folder.</param>
    /// <param name="duration">The simulated duration. Trials take proportionally longer.</param>
    /// <param name="rate">The workload's request rate.</param>
    public static string In(string folder, string duration = "5s", string rate = "60/s")
    {
        string path = Path.Combine(folder, "tiny.yaml");
        File.WriteAllText(
            path,
            Text.MustReplace("duration: 5s", $"duration: {duration}")
                .MustReplace("rate: 60/s", $"rate: {rate}")
        );
        return path;
    }

    /// <summary>Writes a variant with a resilience policy, whose service calls use async code.</summary>
    public static string WithPolicyIn(string folder)
    {
        string path = In(folder, duration: "60s");
        File.WriteAllText(
            path,
            File.ReadAllText(path)
                .MustReplace(
                    "  store: {kind: kv-store, consistency: eventual}\n",
                    """
                      store: {kind: kv-store, consistency: eventual}
                      front: {kind: service, calls: [store], policy: {timeout: 100ms, retry: {max: 2}}}

                    """
                )
                .MustReplace("target: store", "target: front")
        );
        return path;
    }
}
