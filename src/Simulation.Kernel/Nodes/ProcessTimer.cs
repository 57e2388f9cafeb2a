using Simulation.Kernel.Events;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Kernel.Nodes;

/// <summary>Creates an unset timer of a process, with its name in the trace and its callback.</summary>
internal delegate ProcessTimer TimerFactory(string name, Action due);

/// <summary>A reusable one-shot timer that runs on its node's clock. Setting it again reschedules it.</summary>
public sealed class ProcessTimer : SimEvent, ICoreJob
{
    private readonly Process _process;
    private SimTime _dueAt = SimTime.MaxValue;
    private SimTime _scheduledAt = SimTime.MaxValue;
    private bool _hasFired;

    internal ProcessTimer(Process process, string name, Action? due)
    {
        _process = process;
        Callback = due;
        Name = name;
        NameHash = Trace.Hash(name);
    }

    /// <summary>The timer's name in the trace, such as <c>election</c>.</summary>
    public string Name { get; }

    /// <summary>The callback to run when the timer fires, or null if the process handles it in OnTimer.</summary>
    internal Action? Callback { get; }

    /// <summary>Whether the kernel runs the callback itself, so that the process never sees the timer.</summary>
    internal bool BypassesProcess { get; init; }

    /// <summary>Whether the timer is a client library's, so that the process's own code never sees it.</summary>
    internal bool IsOfLibrary { get; init; }

    /// <summary>The hash of the name, for the fingerprint.</summary>
    internal ulong NameHash { get; }

    /// <summary>Whether the timer is pending.</summary>
    public bool IsSet => _dueAt != SimTime.MaxValue;

    /// <summary>Sets the timer to fire after a delay on the node's clock, replacing any earlier deadline.</summary>
    /// <param name="after">The delay. The timer fires immediately if this is zero or negative, as after a
    /// clock jump.</param>
    public void Set(SimDuration after)
    {
        EventLoop loop = _process.Address.World.Loop;
        _hasFired = false;
        _dueAt = loop.Now;
        if (after > SimDuration.Zero)
        {
            _dueAt += _process.Address.Node.Clock.ToTrueDuration(after);
        }

        if (_dueAt < _scheduledAt)
        {
            _scheduledAt = _dueAt;
            loop.At(_dueAt, this, tag: _dueAt.Nanoseconds);
        }
    }

    /// <summary>Cancels the timer, even if it has expired but the process has not handled it yet.</summary>
    public void Cancel()
    {
        _dueAt = SimTime.MaxValue;
        _hasFired = false;
    }

    /// <inheritdoc/>
    public override void Fire(object? message, object? sender, long tag)
    {
        ProcessRef address = _process.Address;
        if (
            !ReferenceEquals(address.CurrentProcess, _process)
            || address.DeferIfPaused(this, message, sender, tag)
        )
        {
            return;
        }

        if (_scheduledAt.Nanoseconds == tag)
        {
            _scheduledAt = SimTime.MaxValue;
        }

        EventLoop loop = address.World.Loop;
        if (_dueAt <= loop.Now)
        {
            _dueAt = SimTime.MaxValue;
            if (BypassesProcess)
            {
                Callback!();
                return;
            }

            _hasFired = true;
            address.Handle(this, address);
        }
        else if (IsSet && _dueAt < _scheduledAt)
        {
            _scheduledAt = _dueAt;
            loop.At(_dueAt, this, tag: _dueAt.Nanoseconds);
        }
    }

    internal bool BelongsTo(Process? process) => ReferenceEquals(_process, process);

    bool ICoreJob.BelongsTo(Process? process) => BelongsTo(process);

    /// <summary>Returns whether the timer has fired and was not cancelled since, and clears that state.</summary>
    internal bool ConsumeFired()
    {
        bool hasFired = _hasFired;
        _hasFired = false;
        return hasFired;
    }
}
