using Simulation.Components.Products;

namespace Simulation.Components.Stores.Raft;

/// <content>Leases and the expiry of rows.</content>
internal partial class RaftReplica
{
    private Lessor Lessor => field ??= new Lessor(this, Options.ElectionTimeoutMin, TryRevoke);

    private ExpiryJob ExpiryJob =>
        field ??= new ExpiryJob(
            this,
            group.KeyRules.ExpiryInterval,
            () => _stateMachine.StoredValues(),
            expiry => Propose(CommandFor(expiry))
        );

    /// <summary>Whether the <see cref="Lessor"/> ends locks. Otherwise a lock's row has an absolute expiry.</summary>
    private bool HasLeases =>
        group.KeyRules.Expiry == KeyExpiry.Lease
        || group is { KeyRules.Product: null, IsPartOfComponent: false };

    private bool CanPropose =>
        IsLeading && Core.IsLeader && Core.Leadership.Transfer.Target == HardState.None;

    /// <inheritdoc/>
    protected override void OnLeaderReady() => StartLeases(_stateMachine.Registers);

    private KvRequest Stamp(KvRequest request) =>
        LockFunctions.IsOfLock(request.Function) && HasLeases
            ? request
            : group.KeyRules.Stamp(request, Address, Now);

    private bool MayChangeLease(KvRequest request) =>
        group.KeyRules.Expiry == KeyExpiry.Lease || (LockFunctions.IsOfLock(request.Function) && HasLeases);

    private void StartLeases(IReadOnlyList<Register> rows)
    {
        if (IsLeading && HasLeases)
        {
            Lessor.Promote(rows);
        }
    }

    private void DeleteExpiredRows()
    {
        if (group.KeyRules.Expiry == KeyExpiry.Background && CanPropose)
        {
            ExpiryJob.Poll();
        }
    }

    private bool TryRevoke(KvRequest expiry)
    {
        if (!CanPropose || _stateMachine.Fences.IsMoving(expiry.Key))
        {
            return false;
        }

        // The lock may have moved to another shard, so ending its lease must not count as a write.
        bool isRelease =
            !group.IsPartOfComponent && LockFunctions.HolderOf(_stateMachine.Read(expiry.Key)) is not null;
        Propose(isRelease ? expiry with { OfState = null } : expiry);
        return true;
    }

    /// <summary>Renews a lease, once a majority has confirmed that this replica is the leader.</summary>
    public KvReply Renew(KvRequest request) =>
        _stateMachine.RedirectOf(Address, request)
        ?? (
            Lessor.TryRenew(request.Key, request.Argument)
                ? KvReply.Done(request.Operation)
                : KvReply.Mismatch(request.Operation)
        );
}
