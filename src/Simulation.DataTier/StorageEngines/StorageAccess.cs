using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.StorageEngines;

/// <summary>How a request uses the table.</summary>
internal enum AccessKind
{
    Read,

    /// <summary>A write that does not depend on the row's value.</summary>
    Write,

    /// <summary>A write that depends on the row's value.</summary>
    Update,

    /// <summary>A read of adjacent keys.</summary>
    Range,

    /// <summary>A read of the records with an attribute.</summary>
    Query,
}

/// <summary>A request or a transaction's step, as the storage engine sees it.</summary>
/// <param name="Operation">The client operation. All its accesses to one key use the same row.</param>
/// <param name="IsLocal">Whether the replica that has the request serves it even if it does not lead.</param>
internal readonly record struct StorageAccess(
    AccessKind Kind,
    string Key,
    int Operation,
    bool IsLocal,
    RequestWaits Waits
)
{
    public bool IsWrite => Kind is AccessKind.Write or AccessKind.Update;

    /// <summary>Describes a key-value request, given whether followers serve its kind of read.</summary>
    public static StorageAccess Of(KvRequest request, bool followersRead)
    {
        bool isRead = request.OfState?.IsRead ?? KvFunctions.IsRead(request.Function);
        AccessKind kind = request.Function switch
        {
            KvFunction.Query => AccessKind.Query,
            KvFunction.Scan => AccessKind.Range,
            _ when isRead => AccessKind.Read,
            KvFunction.Write => AccessKind.Write,
            _ => AccessKind.Update,
        };
        return new(kind, request.Key, request.Operation, isRead && followersRead, request.Waits);
    }

    /// <summary>Describes a transaction's step.</summary>
    public static StorageAccess Of(TransactionStep step, int operation, RequestWaits waits)
    {
        AccessKind kind = step.Function switch
        {
            TransactionFunction.Write => AccessKind.Write,
            TransactionFunction.Append or TransactionFunction.Insert => AccessKind.Update,
            TransactionFunction.ReadRange => AccessKind.Range,
            _ => AccessKind.Read,
        };
        return new(kind, step.Key, operation, IsLocal: true, waits);
    }
}

/// <summary>One period for which a request holds its worker.</summary>
/// <param name="Reason">The words that follow "waiting for" in reports.</param>
internal readonly record struct StorageWait(SimDuration Duration, string Reason);
