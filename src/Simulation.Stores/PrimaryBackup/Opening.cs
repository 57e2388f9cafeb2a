using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>The last step of a promotion, after which a primary serves requests.</summary>
internal sealed class Opening
{
    private readonly GroupMember _member;
    private readonly PrimaryRole _primary;
    private readonly IProcessContext _context;
    private readonly ProcessTimer _timer;
    private bool _isPostponed;

    public Opening(GroupMember member, PrimaryRole primary)
    {
        (_member, _primary, _context) = (member, primary, member.Context);
        _timer = _context.CreateTimer("opening", CompletePromotion);
    }

    /// <summary>Starts serving requests after a delay.</summary>
    public void StartServingAfter(SimDuration delay)
    {
        if (delay == SimDuration.Zero)
        {
            StartServing();
        }
        else
        {
            _timer.Set(delay);
            _context.World.Roles.SetStarting(_context.Address, isStarting: true);
        }
    }

    /// <summary>Cancels a promotion in progress.</summary>
    public void Cancel() => _timer.Cancel();

    private void StartServing()
    {
        if (_member.Workers?.TryPostpone(StartServing) == true)
        {
            return;
        }

        _primary.Term!.IsPromoted = true;
        _context.World.Roles.SetStarting(_context.Address, isStarting: false);
        string? happening = _primary.Term.Origin switch
        {
            TermOrigin.Start => null,
            TermOrigin.Resume => PrimaryBackupStore.Resumed,
            TermOrigin.Handover => PrimaryBackupStore.HandedOver,
            TermOrigin.FailBack => PrimaryBackupStore.FailedBack,
            _ => PrimaryBackupStore.Promoted,
        };
        if (happening is not null)
        {
            _context.Announce(happening, $"epoch {_member.Epoch}");
        }
    }

    /// <summary>Completes a promotion, or postpones it while the control plane is down.</summary>
    private void CompletePromotion()
    {
        if (
            _primary.Term!.Origin != TermOrigin.Resume
            && _context.World.ControlPlane.PutsOff(isFirst: !_isPostponed)
        )
        {
            _member.Group.Obstacles.ReportPostponed(_member.Index, isFirst: !_isPostponed);
            _isPostponed = true;
            _timer.Set(1.Seconds);
            return;
        }

        _isPostponed = false;
        StartServing();
    }
}
