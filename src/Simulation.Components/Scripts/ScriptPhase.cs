using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Kernel.Tracing;

namespace Simulation.Components.Scripts;

/// <summary>Runs <c>setup</c> or <c>verify</c> once, on its own client node. Its calls are not operations.</summary>
internal sealed class ScriptPhase
{
    /// <summary>The default timeout of a call, which allows for the first election.</summary>
    private static readonly SimDuration CallTimeout = 60.Seconds;

    private static readonly SimDuration VerifyTimeMax = 600.Seconds;

    private static readonly SimDuration RetryDelay = 100.Milliseconds;

    private readonly ScriptRun _run;
    private readonly ScriptDeclaration _function;
    private bool _hasStarted;
    private bool _hasEnded;

    /// <summary>The time until which refused work is repeated, because the system may be starting.</summary>
    private SimTime _retriesUntil;

    /// <summary>Whether single calls may be repeated. Code that handles errors must see them.</summary>
    private bool _retriesCalls;

    private ScriptPhase(ScriptRun run, ScriptDeclaration function, Place place)
    {
        (_run, _function) = (run, function);
        Node node = run.World.Topology.AddNode($"script-{function.Name}", place, isClient: true);
        run.World.Deploy(node, $"client@script-{function.Name}", () => new PhaseClient(this));
    }

    private bool HasTimeToRetry => _run.World.Loop.Now + RetryDelay < _retriesUntil;

    /// <summary>Makes the script's setup, if it has one, run at time 0 and end before any workload starts.</summary>
    public static void DeploySetup(ScriptRun run, Place place, IEnumerable<Workload> workloads)
    {
        if (run.Plan.FindExport(ScriptPlan.Setup) is not { } function)
        {
            return;
        }

        var setup = new ScriptPhase(run, function, place)
        {
            _retriesUntil = workloads
                .Select(one => one.Plan.Start)
                .DefaultIfEmpty(SimTime.Zero + CallTimeout)
                .Min(),
            _retriesCalls = !run.Plan.Script.ReachableFrom([function.Name]).Any(one => one.HandlesErrors),
        };

        foreach (Workload workload in workloads)
        {
            workload.BeforeArrival = () => setup.RequireEnded(workload.Plan);
        }
    }

    /// <summary>Runs the world until the script's verify ends or runs out of time.</summary>
    public static void Verify(ScriptRun run, ScriptDeclaration function, Place place, ITraceSink? sink)
    {
        AwaitTimers(run);
        run.VerifySink = sink;
        var verify = new ScriptPhase(run, function, place);
        SimTime deadline = run.World.Loop.Now + VerifyTimeMax;
        while (!verify._hasEnded && run.World.Loop.Now < deadline)
        {
            run.World.RunUntil(run.World.Loop.Now + 1.Seconds);
        }

        AwaitTimers(run);
    }

    /// <summary>Lets the handlers' current timers fire, and their writes spread.</summary>
    private static void AwaitTimers(ScriptRun run)
    {
        SimTime limit = run.World.Loop.Now + VerifyTimeMax;
        SimTime quiet = (run.LastWakeAt < limit ? run.LastWakeAt : limit) + 20.Seconds;
        if (quiet > run.World.Loop.Now)
        {
            run.World.RunUntil(quiet);
        }
    }

    private void RequireEnded(WorkloadPlan workload)
    {
        if (!_hasEnded)
        {
            long seconds = (2 * (long)workload.Start.TotalSeconds) + 1;
            throw _run.MistakeAt(
                _function.Site,
                $"setup() had not finished when workload '{workload.Name}' started: "
                    + $"give the workload 'starts: {seconds}s' or later"
            );
        }
    }

    private void OnEnded(ScriptFailure? failure)
    {
        _hasEnded = true;
        ThrowIfSetupFailed(failure);
    }

    private void ThrowIfSetupFailed(ScriptFailure? failure)
    {
        if (failure is not null && _function.Name == ScriptPlan.Setup)
        {
            throw _run.MistakeAt(
                failure.Site,
                $"setup() failed ({failure.Reason}): start the workloads later, sleep until the component is ready, "
                    + "or catch the error and retry"
            );
        }
    }

    private sealed class PhaseClient(ScriptPhase phase) : Process
    {
        protected override void OnStart()
        {
            if (!phase._hasStarted)
            {
                phase._hasStarted = true;
                StartFunction();
            }
        }

        /// <summary>Ignores a late reply.</summary>
        protected override void OnMessage(ProcessRef source, object message) { }

        private void StartFunction() => new PhaseTask(phase, this).Start(phase._run.ClientHeap, Value.Nil);

        private sealed class PhaseTask(ScriptPhase phase, PhaseClient client)
            : ScriptTask(phase._run, phase._function.Name, phase._function.Name, client.Address)
        {
            private readonly RandomStream _random = client.World.Random.Split(
                $"script/{phase._function.Name}"
            );

            private int _openWaits;
            private bool _mayHaveWritten;

            private ComponentCalls Calls => field ??= new(Process, CallTimeout, OnReply);

            protected override SimDuration ReplicaTimeout => CallTimeout;

            public override double NextRandom() => _random.NextUnit();

            public override void ReportUnhandled(ScriptFailure failure)
            {
                base.ReportUnhandled(failure);
                phase.ThrowIfSetupFailed(failure);
            }

            protected override void Transmit(OutgoingCall outgoing)
            {
                _openWaits++;
                Calls.Begin(outgoing);
            }

            protected override void TransmitToReplica(ScriptCall call)
            {
                _mayHaveWritten = true;
                base.TransmitToReplica(call);
            }

            protected override void After(SimDuration delay, Action action)
            {
                _openWaits++;
                client
                    .CreateTimer("sleep", () =>
                    {
                        _openWaits--;
                        action();
                    })
                    .Set(delay);
            }

            protected override void OnEnded(Value result, ScriptFailure? failure)
            {
                if (failure is { Component: not null } && !_mayHaveWritten && phase.HasTimeToRetry)
                {
                    // The function runs again once this attempt has no calls left that could still write.
                    After(
                        RetryDelay,
                        _openWaits == 0 ? client.StartFunction : () => OnEnded(result, failure)
                    );
                }
                else
                {
                    phase.OnEnded(failure);
                }
            }

            private void OnReply(OutgoingCall outgoing, KvReply reply)
            {
                bool mayHaveWritten = outgoing.MayWrite && reply.Status is KvStatus.Done or KvStatus.Unknown;
                bool hasFailed = reply.Status is not (KvStatus.Done or KvStatus.Mismatch);
                _openWaits--;
                _mayHaveWritten |= mayHaveWritten;
                if (
                    hasFailed
                    && !mayHaveWritten
                    && outgoing.CanRetry
                    && phase._retriesCalls
                    && phase.HasTimeToRetry
                )
                {
                    After(RetryDelay, () => Transmit(outgoing));
                }
                else
                {
                    outgoing.End(reply);
                }
            }
        }
    }
}
