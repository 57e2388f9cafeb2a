namespace Simulation.KnownAnswers.Replication;

/// <summary>Writes the scenario of one cell of <see cref="ProductConformance"/>.</summary>
internal static class ConformanceScenario
{
    public const int FaultStartSeconds = 15;

    /// <summary>Three regions with one node in each of three zones. The round trips take 70, 150 and 210 ms.</summary>
    public const string ThreeRegions = """
        topology:
          regions:
            us: {zones: [us-a, us-b, us-c], nodes: [us1, us2, us3]}
            eu: {zones: [eu-a, eu-b, eu-c], nodes: [eu1, eu2, eu3]}
            asia: {zones: [asia-a, asia-b, asia-c], nodes: [asia1, asia2, asia3]}
          links:
            - {between: [us, eu], latency: 35ms}
            - {between: [us, asia], latency: 75ms}
            - {between: [eu, asia], latency: 105ms}
        """;

    /// <summary>Returns the scenario as YAML.</summary>
    /// <param name="control">The keys of a store that replaces the product, or null.</param>
    public static string Of(ConformanceRow row, ConformanceCell cell, string? control)
    {
        double bound = double.IsFinite(cell.MaxSeconds) ? cell.MaxSeconds : cell.MinSeconds;
        int rate = bound switch
        {
            > 200 => 1,
            > 45 => 5,
            _ => 20,
        };
        string load =
            $"name: users, target: db, rate: {rate}/s, arrival: constant, "
            + "keys: {count: 1000000}, mix: {write: 100%}";
        return $"scenario: v1\nname: conformance\nduration: {FaultStartSeconds + (int)bound + 10}s\n"
            + (
                row.IsMultiRegion
                    ? InThreeRegions(row, cell, control, load)
                    : InOneRegion(row, cell, control, load)
            );
    }

    private static string InThreeRegions(
        ConformanceRow row,
        ConformanceCell cell,
        string? control,
        string load
    )
    {
        string? fault = cell.Fault switch
        {
            ConformanceFault.None => null,
            ConformanceFault.RegionLoss => "region-outage, region: us",
            ConformanceFault.IsolatedPrimary => "partition, groups: [[us], [eu, asia]]",
            ConformanceFault.StandbyCrash => "region-outage, region: asia",
            ConformanceFault.Handover when control is null => "move-leaders, component: db",
            ConformanceFault.GracefulStop when control is null => "restart, nodes: [us1], takes: 1h",
            _ => "crash, nodes: [us1]",
        };
        string clients = cell.Fault == ConformanceFault.RegionLoss ? "eu" : "us";
        string keys = control is null ? row.Keys : $"kind: kv-store, {control}, runs-on: [us1, eu1, asia1]";
        return $$"""
            {{ThreeRegions}}
            components:
              db: { {{keys}} }
            workload:
              - { {{load}}, clients: { {{clients}}: 1 }, timeout: 2s, retry: {max: 2, attempt-timeout: 600ms} }
            {{(fault is null ? "" : FaultsOf(fault))}}
            """;
    }

    /// <summary>Returns a deployment in which every node has its own zone.</summary>
    private static string InOneRegion(ConformanceRow row, ConformanceCell cell, string? control, string load)
    {
        string[] data =
        [
            .. Enumerable.Range(1, control is null ? row.Nodes : 3).Select(number => $"n{number}"),
        ];
        bool separatesArbiter =
            control is null && row.HostsArbiter && cell.Fault == ConformanceFault.LostArbiter;
        string[] nodes = [.. data, "a1", "a2", "a3"];
        string[] zones = [.. Enumerable.Range(1, nodes.Length).Select(number => $"z{number}")];
        string keys =
            control is not null ? $"kind: kv-store, {control}"
            : separatesArbiter ? $"{row.Keys}, primary-backup: {{arbiter: {{runs-on: [a1, a2, a3]}}}}"
            : row.Keys;
        string fault = (cell.Fault, control is null) switch
        {
            (ConformanceFault.StandbyCrash, _) => $"crash, nodes: [{data[^1]}]",
            (ConformanceFault.IsolatedPrimary, _) =>
                $"partition, groups: [[z1, users], [{string.Join(", ", zones[1..])}]]",
            (ConformanceFault.Handover, true) => "move-leaders, component: db",
            (ConformanceFault.GracefulStop, true) => "restart, nodes: [n1], takes: 1h",
            (ConformanceFault.LostArbiter, true) => "crash, roles: [arbiter], mode: fixed, value: 2",
            (ConformanceFault.LostArbiter, false) => "crash, nodes: [n2, n3]",
            _ => "crash, nodes: [n1]",
        };
        return $$"""
            topology:
              regions:
                dc: {zones: [{{string.Join(", ", zones)}}], nodes: [{{string.Join(", ", nodes)}}]}
                users: {}
              links: [{between: [dc, users], latency: 1ms}]
            components:
              db: { {{keys}}, runs-on: [{{string.Join(", ", data)}}] }
            workload:
              - { {{load}}, clients: {users: 1}, timeout: 500ms,
                  retry: {max: 2, attempt-timeout: 150ms, backoff: 20ms} }
            {{FaultsOf(fault)}}
            """;
    }

    private static string FaultsOf(string fault) =>
        $"faults: [{{id: fault, at: {FaultStartSeconds}s, inject: {fault} }}]";
}
