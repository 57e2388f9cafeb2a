using System.Text.Json;
using System.Text.Json.Nodes;
using Simulation.Applications.Processes;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;

namespace Simulation.Applications.Kinds;

/// <summary>Asks a node's gateway to send the request of an invariant.</summary>
/// <param name="Invariant">The invariant's name.</param>
/// <param name="IsFinal">Whether the load has ended.</param>
internal sealed record InvariantProbe(string Invariant, bool IsFinal);

/// <summary>Collects the evidence for one invariant of an application.</summary>
internal sealed class InvariantMonitor(string name, InvariantOptions options)
{
    private const int ExcerptLengthMax = 200;

    private string _lastError = "no instance responded in time";
    private bool _hasFinalResponse;
    private bool _hasSeenLog;

    public string Name => name;

    public InvariantOptions Options => options;

    /// <summary>The first violation, or null if there was none.</summary>
    public (SimTime At, string Was, string Because)? Violation { get; private set; }

    /// <summary>The reason why the invariant was not observed, or null if it was.</summary>
    public string? UnknownBecause =>
        options.Get is null ? (_hasSeenLog ? null : "The application logged nothing.")
        : _hasFinalResponse ? null
        : $"GET {options.Get} did not succeed at the end of the run: {_lastError}.";

    /// <summary>Shortens a response or a log line for a message.</summary>
    public static string Excerpt(string text) =>
        (text.Length > ExcerptLengthMax ? text[..ExcerptLengthMax] + "..." : text).ReplaceLineEndings(" ");

    /// <summary>Schedules the requests, if the invariant has one.</summary>
    public void ScheduleProbes(World world, IReadOnlyList<ProcessRef> gateways, SimTime loadEnd)
    {
        if (options.Get is not null)
        {
            new ProbeDue(world, gateways, this, loadEnd).ScheduleNext();
        }
    }

    public void OnLineLogged(LogLine line)
    {
        _hasSeenLog = true;
        if (options.NeverLogs is { } text && line.Text.Contains(text, StringComparison.Ordinal))
        {
            Violation ??= (line.Time, "", $"At {line.Time}, {line.Process} logged: {Excerpt(line.Text)}");
        }
    }

    /// <summary>Records the body of a successful response.</summary>
    public void OnResponse(InvariantProbe probe, SimTime time, string node, string body)
    {
        _hasFinalResponse |= probe.IsFinal;
        string actual = Normalize(body, options.Value);
        if (actual != Normalize(options.Expected!, path: null) && !HasExpectedJson(body))
        {
            string part = options.Value is null ? "" : $" for '{options.Value}'";
            Violation ??= (
                time,
                Excerpt(actual),
                $"At {time}, GET {options.Get} on {node} returned {Excerpt(actual)}{part} "
                    + $"instead of {options.Expected}."
            );
        }
    }

    /// <summary>Records a failed request. It proves nothing, because a fault may have caused it.</summary>
    public void OnError(string node, string error) => _lastError = $"{error} on {node}";

    /// <summary>Returns the value at a path as compact JSON, or as plain text if it is a string or not JSON.</summary>
    private static string Normalize(string text, string? path)
    {
        try
        {
            JsonNode? found = HttpRequests.Select(text, path);
            return found?.GetValueKind() == JsonValueKind.String
                ? found.GetValue<string>()
                : found?.ToJsonString() ?? "null";
        }
        catch (Exception notJson) when (notJson is JsonException or InvalidOperationException)
        {
            return text.Trim();
        }
    }

    /// <summary>Compares by value, so that 0.00 equals 0 and the order of properties does not matter.</summary>
    private bool HasExpectedJson(string body)
    {
        try
        {
            return JsonNode.DeepEquals(
                HttpRequests.Select(body, options.Value),
                JsonNode.Parse(options.Expected!)
            );
        }
        catch (Exception notJson)
            when (notJson is JsonException or InvalidOperationException or ArgumentException)
        {
            return false;
        }
    }

    private sealed class ProbeDue(
        World world,
        IReadOnlyList<ProcessRef> gateways,
        InvariantMonitor monitor,
        SimTime loadEnd
    ) : SimEvent
    {
        public void ScheduleNext()
        {
            SimDuration left = loadEnd - world.Loop.Now;
            world.Loop.After(monitor.Options.Every is { } every && every < left ? every : left, this);
        }

        public override void Fire(object? message, object? sender, long tag)
        {
            var probe = new InvariantProbe(monitor.Name, IsFinal: world.Loop.Now >= loadEnd);
            foreach (ProcessRef gateway in gateways.Where(gateway => gateway.Node.State == NodeState.Up))
            {
                gateway.DeliverAfter(SimDuration.Zero, probe, gateway);
            }

            if (!probe.IsFinal)
            {
                ScheduleNext();
            }
        }
    }
}
