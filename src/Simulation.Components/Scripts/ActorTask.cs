using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Components.Scripts;

/// <summary>The cause of a method's execution, which its calls to replicas pass on.</summary>
/// <param name="Name">The name in traces.</param>
/// <param name="Operation">The id of the client's operation, or null if no client of a store is the cause.</param>
/// <param name="Key">The operation's key, or null if it has none.</param>
internal sealed record ActorOrigin(string Name, int? Operation = null, string? Key = null);

/// <summary>One execution of a replica's method.</summary>
/// <param name="onEnded">Receives the method's outcome.</param>
internal sealed class ActorTask(
    ActorReplica replica,
    ClassMethod method,
    ActorOrigin origin,
    Action<ActorTask, KvReply> onEnded
) : ScriptTask(replica.Run, origin.Name, replica.Group.Options.Run, replica.Address)
{
    public ActorReplica Replica => replica;

    public ClassMethod Method => method;

    public override ActorOrigin Origin => origin;

    /// <summary>Whether a client of the store called the method, and not a script through a replica's object.</summary>
    public bool IsForClient { get; init; }

    /// <summary>The <see cref="ScriptCall.Token"/> of the call that started the method, or null.</summary>
    public object? CallToken { get; init; }

    /// <summary>The arguments of a client's request without its id, as a list.</summary>
    public Value Operands { get; set; }

    /// <summary>Whether the caller receives the method's result, which must then be JSON.</summary>
    public bool NeedsResult { get; init; }

    /// <summary>The position at which the method ended, as far as it is known.</summary>
    public ScriptSite EndSite { get; set; } = method.Site;

    protected override SimDuration ReplicaTimeout => replica.Group.Options.CallTimeout;

    public override double NextRandom() => replica.NextRandom();

    public Value Read(string key)
    {
        foreach (ScriptObserver observer in Run.Observers)
        {
            observer.OnDiskRead(this, key);
        }

        return replica.Files.Get(key);
    }

    public void Write(string key, Value value, ScriptSite site)
    {
        Record(key, 0, value);
        Report(ActorStepKind.Write, site, replica.Files.Put(key, value, site, origin));
    }

    public void Sync(ScriptSite site, Action resume)
    {
        Admit(site);
        replica.Files.Sync(() =>
        {
            Report(ActorStepKind.Sync, site);
            resume();
        });
    }

    public void Become(string role, ScriptSite site)
    {
        if (replica.TryBecome(role))
        {
            Record(role, 0);
            Report(ActorStepKind.Role, site);
        }
    }

    /// <summary>Passes a step that is not a call to the observers and the trace.</summary>
    public void Report(ActorStepKind kind, ScriptSite site, DiskWrite? write = null)
    {
        var step = new ActorStep(
            kind,
            site,
            write,
            kind == ActorStepKind.Role ? Run.World.Roles.Of(Process) : null
        );
        foreach (ScriptObserver observer in Run.Observers)
        {
            observer.OnStep(this, step);
        }

        if (Run.Sink is not null && kind != ActorStepKind.Crash)
        {
            Log($"{step} in {method.Name}() at {Run.Plan.Script.Source.Describe(site)}");
        }
    }

    public override void ReportUnhandled(ScriptFailure failure)
    {
        base.ReportUnhandled(failure);
        RunNotes
            .Of(Run.World)
            .Add(
                "unhandled-error",
                $"Nothing awaited or caught the error at {Run.Plan.Script.Source.Describe(failure.Site)}, so any loop "
                    + "around it ended.",
                "Catch the error, or use 'send' if no reply is needed."
            );
    }

    protected override void Admit(ScriptSite site) => replica.CountWait(site);

    protected override void Transmit(OutgoingCall outgoing)
    {
        outgoing.Route = outgoing.Route with { Caller = replica.Group.Name };
        replica.Components.Begin(outgoing);
    }

    protected override void After(SimDuration delay, Action action) => replica.After(delay, action);

    /// <summary>Only the method's own <c>fail</c> is definite, because a failed call may follow an effect.</summary>
    protected override void OnEnded(Value result, ScriptFailure? failure) =>
        onEnded(
            this,
            failure switch
            {
                null => KvReply.Done(0, result),
                { Component: not null } => KvReply.Unknown(0, failure.Reason),
                { RedirectTo: { } target } => KvReply.Redirect(
                    0,
                    replica.Group.Replicas.ElementAtOrDefault(target)
                ),
                _ => KvReply.Refused(0, failure.Reason),
            }
        );
}

/// <summary>The kinds of <see cref="ActorStep"/>.</summary>
internal enum ActorStepKind
{
    Write,
    Sync,
    Role,
    Crash,
    Restart,
    LostWrite,
}

/// <summary>Something that happens to a replica's disk, role or process.</summary>
internal readonly record struct ActorStep(ActorStepKind Kind, ScriptSite Site, DiskWrite? Write, string? Role)
{
    public override string ToString() =>
        Kind switch
        {
            ActorStepKind.Write => $"{Write}",
            ActorStepKind.Sync => "disk.sync()",
            ActorStepKind.Role => $"becomes {Role}",
            ActorStepKind.Crash => "crashes",
            ActorStepKind.Restart => "restarts with new fields",
            _ => $"has lost {Write}",
        };
}
