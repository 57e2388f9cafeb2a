using Simulation.Real.Failovers;

namespace Simulation.Cli.Validation;

/// <summary>A fault schedule that runs both in the simulation and on a real replicated database.</summary>
/// <param name="Design">What the schedule does.</param>
/// <param name="Deploy">Returns a new real deployment.</param>
/// <param name="Component">The keys of the simulated component, as the entries of a YAML flow map.</param>
/// <param name="DurationSeconds">How long the clients write.</param>
/// <param name="Steps">The faults.</param>
/// <param name="Figures">The measured values, each with a wrong variant of <see cref="Scenario"/>.</param>
internal sealed record FailoverCase(
    string Design,
    Func<Deployment> Deploy,
    string Component,
    int DurationSeconds,
    FailoverStep[] Steps,
    params (FailoverMeasure Measure, SoftwareControl Control)[] Figures
)
{
    /// <summary>The time of the first fault.</summary>
    public const int FaultSeconds = 2;

    /// <summary>The simulated time before the experiment, in which the first primary is elected.</summary>
    public const int WarmupSeconds = 30;

    /// <summary>The simulated fault of <see cref="FailoverAction.Stop"/>. The node stays down.</summary>
    public const string StopFault = "inject: restart, takes: 1h";

    /// <summary>The workload on the side of the first primary.</summary>
    public const string NearWorkload = "near";

    /// <summary>The workload on the side of all other nodes.</summary>
    public const string FarWorkload = "far";

    private static readonly string[] ClientCuts =
    [
        "{id: near-only, at: 0s, inject: reject, link: [west, far]}",
        "{id: far-only, at: 0s, inject: reject, link: [east, near]}",
    ];

    /// <summary>
    /// Whether an operator promotes the standby. Both nodes may then accept writes, so each simulated client reaches
    /// only its own node, like a real one.
    /// </summary>
    public bool IsOperated => Array.Exists(Steps, step => step.Action == FailoverAction.Promote);

    /// <summary>The simulated experiment. Short client timeouts make it show the servers' decisions.</summary>
    public string Scenario
    {
        get
        {
            Deployment deployment = Deploy();
            string[] nodes = [.. deployment.DataNodes, .. deployment.ArbiterNodes];
            string load =
                $"target: db, rate: {1000 / FailoverExperiment.WriteIntervalMilliseconds}/s, arrival: constant, "
                + $"timeout: 200ms, keys: {{count: {(IsOperated ? 1_000_000 : 1)}}}, mix: {{write: 100%}}";
            (string near, string far) = IsOperated ? ("west", "east") : ("near", "far");
            string regions =
                $"near: {{nodes: [{nodes[0]}]}}, far: {{nodes: [{string.Join(", ", nodes[1..])}]}}"
                + (IsOperated ? ", west: {}, east: {}" : "");
            IEnumerable<string> faults = Steps
                .Select(step => FaultOf(step, nodes))
                .OfType<string>()
                .Concat(IsOperated ? ClientCuts : []);
            return $$"""
                scenario: v1
                name: failover
                warmup: {{WarmupSeconds}}s
                duration: {{WarmupSeconds + DurationSeconds}}s
                topology:
                  regions: { {{regions}} }
                  links:
                    - {within: [near], latency: 100us}
                    - {within: [far], latency: 100us}
                    - {between: [near, far], latency: 100us}
                components:
                  db: { {{Component}} }
                workload:
                  - {name: {{NearWorkload}}, clients: { {{near}}: 1}, {{load}} }
                  - {name: {{FarWorkload}}, clients: { {{far}}: 1}, {{load}} }
                faults: [{{string.Join(", ", faults)}}]

                """;
        }
    }

    private string? FaultOf(FailoverStep step, string[] nodes)
    {
        string targets = string.Join(", ", step.Nodes);
        int end = Array.Find(Steps, other => other.Action == FailoverAction.Heal)?.AtSeconds
            ?? DurationSeconds;
        string Until(FailoverAction action) =>
            Array.Find(Steps, other => other.Action == action) is { } last
                ? $", for: {last.AtSeconds - step.AtSeconds}s"
                : "";

        string? fault = step.Action switch
        {
            FailoverAction.Crash => $"inject: crash, nodes: [{targets}]",
            FailoverAction.Kill => $"inject: crash, nodes: [{targets}], lose-unsynced: false"
                + Until(FailoverAction.Restart),
            FailoverAction.Promote => $"inject: promote, nodes: [{targets}]" + Until(FailoverAction.Rejoin),
            FailoverAction.Stop => $"{StopFault}, nodes: [{targets}]",
            FailoverAction.Isolate when targets == nodes[0] => "inject: partition, groups: [[near], [far]]",
            FailoverAction.Isolate => $"inject: partition, for: {end - step.AtSeconds}s, "
                + $"groups: [[{targets}], [{string.Join(", ", nodes.Except(step.Nodes))}]]",
            _ => null,
        };
        return fault is null
            ? null
            : $"{{id: at-{step.AtSeconds}, at: {WarmupSeconds + step.AtSeconds}s, {fault}}}";
    }
}

/// <summary>A value that is computed from the times at which writes were acknowledged.</summary>
/// <param name="Name">What is measured, with its unit.</param>
/// <param name="IsAtOldPrimary">Whether it uses the first primary's writes, not those of the connected nodes.</param>
/// <param name="Compute">Returns the value, given the sorted times and the duration, all in seconds.</param>
internal sealed record FailoverMeasure(string Name, bool IsAtOldPrimary, Func<double[], int, double> Compute)
{
    /// <summary>The number of the first primary's acknowledged writes that are gone after it has rejoined.</summary>
    public static FailoverMeasure Loss { get; } =
        new("acknowledged writes lost", IsAtOldPrimary: true, (times, _) => times.Length)
        {
            IsOfLostWrites = true,
        };

    /// <summary>The time from the start to the first write that the standby acknowledged.</summary>
    public static FailoverMeasure Takeover { get; } =
        new("time until the standby acknowledges, s", IsAtOldPrimary: false, (times, end) =>
            times.FirstOrDefault(end)
        );

    /// <summary>The longest time without an acknowledged write. If writes never return, it lasts to the end.</summary>
    public static FailoverMeasure Outage { get; } =
        new("longest outage, s", IsAtOldPrimary: false, (times, end) =>
            times.Length == 0
                ? double.NaN
                : times.Append(end).Zip(times.Prepend(0), (later, earlier) => later - earlier).Max()
        );

    /// <summary>The time from the first fault to the last write that the first primary acknowledged.</summary>
    public static FailoverMeasure Survival { get; } =
        new("time until the primary stops acknowledging, s", IsAtOldPrimary: true, (times, _) =>
            times.Length == 0 ? double.NaN : Math.Max(0, times[^1] - FailoverCase.FaultSeconds)
        );

    /// <summary>Whether it uses only the writes that were lost.</summary>
    public bool IsOfLostWrites { get; init; }
}
