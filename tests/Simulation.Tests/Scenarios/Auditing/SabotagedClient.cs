using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Tests.Scenarios.Auditing;

/// <summary>The ways in which a test corrupts one write to a component.</summary>
public enum Sabotage
{
    /// <summary>The write is acknowledged without being sent.</summary>
    FakeAcknowledgement,

    /// <summary>The write is sent again under the same number, so only the ground truth can reveal it.</summary>
    ApplyTwice,

    /// <summary>The write is sent again as a new call, which only an idempotent target recognizes.</summary>
    Retry,
}

/// <summary>A client library that corrupts one write, and passes everything else through.</summary>
internal sealed class SabotagedClient : IComponentClient
{
    /// <summary>The position of the corrupted write among the writes of a run.</summary>
    private const int Victim = 5;

    private readonly ClientContext _context;
    private readonly IComponentClient _inner;
    private readonly IComponentClient _repeater;
    private readonly Sabotage _sabotage;
    private readonly Func<bool> _isVictim;
    private readonly ProcessTimer _timer;
    private CallResult _faked;

    private SabotagedClient(Component target, ClientContext context, Sabotage sabotage, Func<bool> isVictim)
    {
        (_context, _sabotage, _isVictim) = (context, sabotage, isVictim);
        _inner = target.CreateClient(new ClientContext(context.Address, context.Complete));
        _repeater = target.CreateClient(
            new ClientContext(context.Address, _ => { })
            {
                Caller = sabotage == Sabotage.Retry ? context.Address.Name.Split('@')[0] : null,
            }
        );
        _timer = context.CreateTimer("sabotage");
    }

    /// <summary>Returns a component with its clients sabotaged.</summary>
    public static Component Wrap(Component target, Sabotage sabotage)
    {
        int writes = 0;
        return target with
        {
            ClientFactory = context => new SabotagedClient(target, context, sabotage, () =>
                ++writes == Victim
            ),
        };
    }

    public void Begin(KvRequest request, SimDuration timeout, object? state = null)
    {
        bool isVictim = !KvFunctions.IsRead(request.Function) && _isVictim();
        if (isVictim)
        {
            _faked = new CallResult(request, KvReply.Done(request.Operation), state);
            _timer.Set(500.Milliseconds);
        }

        if (!isVictim || _sabotage != Sabotage.FakeAcknowledgement)
        {
            _inner.Begin(request, timeout, state);
        }
    }

    public void Cancel(int operation) => _inner.Cancel(operation);

    public void OnTimer(ProcessTimer timer)
    {
        if (_sabotage == Sabotage.FakeAcknowledgement)
        {
            _context.Complete(_faked);
            return;
        }

        KvRequest original = _faked.Request;
        KvRequest repeat = _context.Forward(original) with { Parent = original.Parent };
        if (_sabotage == Sabotage.ApplyTwice)
        {
            repeat = repeat with { Operation = original.Operation, IdempotencyKey = null };
        }

        _repeater.Begin(repeat, 1.Seconds);
    }
}
