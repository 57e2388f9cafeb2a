using System.Globalization;
using Simulation.Components;
using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Tracks the executions that have not returned, or that still wait for a call or a sleep.</summary>
internal sealed class OpenScriptWork : ScriptObserver
{
    private readonly Dictionary<ScriptExecution, (int Waits, bool IsRunning)> _open = [];

    /// <summary>The first handler that had a call fail after its response, or null.</summary>
    private string? _failedAfterResponse;

    /// <summary>Returns the handlers for which messages still wait, each with the broker.</summary>
    public static ILookup<string, string> FindUndelivered(
        ScenarioCell cell,
        IReadOnlyList<Component> deployed,
        WriteAudit? audit
    )
    {
        Func<IEnumerable<int>?>? BacklogOf(string name) => deployed.First(one => one.Name == name).Backlog;

        // The audit describes the end of the run, and the settling phase may have delivered the messages since.
        return (
            from consumer in cell.Components
            from flow in consumer.Kind.WriteFlows(consumer.Options, consumer.Name)
            where
                flow is { From: { } broker, To: not null }
                && audit?.Findings.Any(one => one.Kind == WriteAnomaly.Pending && one.Component == broker)
                    == true
                && (BacklogOf(consumer.Name) ?? BacklogOf(broker))?.Invoke()?.Any() != false
            from service in ComponentGraph.ServicesWithEndpointsAt(cell.Components, flow.To!)
            from function in service.Endpoints.Select(one => one.Function).OfType<string>()
            select (Function: function, Broker: flow.From!)
        ).ToLookup(one => one.Function, one => one.Broker, StringComparer.Ordinal);
    }

    /// <summary>Describes a function's unfinished work, or returns null. A crash finishes a handler.</summary>
    public string? WhyUnfinished(string function, SimTime loadEnd)
    {
        ScriptExecution[] open =
        [
            .. _open.Keys.Where(one =>
                one.Function == function
                && (!one.IsHandler || (one.Process.IsAlive && one.Process.Incarnation == one.Incarnation))
            ),
        ];
        int running = open.Count(one => _open[one].IsRunning);
        string noun = (open.Any(one => one.IsHandler) ? "call" : "arrival") + (running == 1 ? "" : "s");
        string work =
            running == 0 ? $"A call or sleep that {function}() did not await"
            : function is ScriptPlan.Setup or ScriptPlan.Verify ? $"{function}()"
            : string.Create(CultureInfo.InvariantCulture, $"{running:N0} {noun} of {function}()");
        string advice =
            function == ScriptPlan.Verify ? "Await its calls, and limit its loops and sleeps."
            : open.Any(one =>
                !one.IsHandler && one.Process.Node.Outages.Any(outage => outage.Start < loadEnd)
            )
                ? "A fault stopped its client. Set 'clients: spared' on the outage, or check in verify()."
            : "End the load earlier with 'lasts', extend 'duration', or limit the function's loops and sleeps.";
        return open.Length == 0 ? null : $"{work} did not finish. {advice}";
    }

    /// <summary>Returns why a handler may have dropped writes that the audit never saw, or null.</summary>
    public string? WhyWritesMayBeMissed() =>
        (
            _failedAfterResponse
            ?? _open
                .Where(one => one.Key.IsHandler && !one.Value.IsRunning)
                .Select(one => one.Key.Function)
                .Min(StringComparer.Ordinal)
        )
            is { } function
            ? $"Work that {function}() left running after its response failed or did not finish. "
                + "Await it, or check its writes in verify()."
            : null;

    public override void OnStarted(ScriptExecution execution, Value argument)
    {
        // A replica's loops never end, and a quorum leaves calls behind.
        if (execution is not ActorTask)
        {
            _open[execution] = (1, true);
        }
    }

    public override void OnEnded(ScriptExecution execution, Value result, ScriptFailure? failure) =>
        AddWaits(execution, -1, hasReturned: true);

    public override void OnCallStarted(ScriptExecution execution, ScriptCall call) => AddWaits(execution, 1);

    public override void OnCallEnded(ScriptExecution execution, ScriptCall call, KvReply reply)
    {
        // A failed read also ends the code that would have written.
        if (
            reply.Status is not (KvStatus.Done or KvStatus.Mismatch)
            && execution is { IsHandler: true } and not ActorTask
            && !_open[execution].IsRunning
        )
        {
            _failedAfterResponse ??= execution.Function;
        }

        AddWaits(execution, -1);
    }

    public override void OnSleep(ScriptExecution execution, SimDuration duration, ScriptSite site) =>
        AddWaits(execution, 1);

    public override void OnWake(ScriptExecution execution) => AddWaits(execution, -1);

    /// <summary>Changes the number of waits, of which the function's own return is one.</summary>
    private void AddWaits(ScriptExecution execution, int change, bool hasReturned = false)
    {
        if (execution is ActorTask)
        {
            return;
        }

        _open.Remove(execution, out (int Waits, bool IsRunning) state);
        if (state.Waits + change > 0)
        {
            _open[execution] = (state.Waits + change, state.IsRunning && !hasReturned);
        }
    }
}
