using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>Turns stored data into the reply to a read, query or scan.</summary>
internal static class ReadReply
{
    /// <summary>Returns the reply, which includes preloaded data and hides the rows that have expired.</summary>
    /// <param name="server">The server, whose clock decides what has expired.</param>
    /// <param name="stored">The key's stored value, or the rows of a query or scan.</param>
    /// <param name="write">The operation that last wrote the request's key.</param>
    public static KvReply Of(
        ProcessRef server,
        KvRequest request,
        Value stored,
        int? write,
        SessionToken? token = null
    )
    {
        if (KvFunctions.IsOfManyKeys(request.Function))
        {
            return KvReply
                .Done(request.Operation, VisibleRows(stored, server.Node.Clock.Now), token)
                .Answering(request);
        }

        Value visible = stored.IsList ? ExpiringRow.Visible(stored, server.Node.Clock.Now) : stored;
        visible = request is { NilMeansAbsent: true, Function: KvFunction.Read }
            ? WithoutVersion(visible)
            : visible;
        Value result = PreloadedData.Read(server, request, KvFunctions.ReadFrom(visible, request.Function));
        return new KvReply(request.Operation, KvStatus.Done, result, null, null, token)
        {
            TryId = request.TryId,
            Write = write == Applied.Nothing ? null : write,
        };
    }

    /// <summary>Returns an application's value without the version that a derived store keeps beside it.</summary>
    public static Value WithoutVersion(Value stored) =>
        stored.Items is [{ IsNumber: true }, var payload] ? payload : stored;

    private static Value VisibleRows(Value rows, SimTime now) =>
        rows.AsList!.All(row => ExpiringRow.Of(row.Items[1]) is null)
            ? rows
            : Value.Of([
                .. rows.AsList!.Select(row => Value.Of(row.Items[0], ExpiringRow.Visible(row.Items[1], now)))
                    .Where(row => !row.Items[1].IsAbsent),
            ]);
}
