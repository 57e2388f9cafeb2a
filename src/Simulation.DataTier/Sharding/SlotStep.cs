using Simulation.Components;

namespace Simulation.DataTier.Sharding;

/// <summary>The next keys of a transfer. It represents consecutive MIGRATE commands of ten keys each.</summary>
/// <param name="Cursor">The transfer's cursor after the step.</param>
/// <param name="PreloadedKeys">The expected number of preloaded keys, which are spread evenly in a partition.</param>
/// <param name="RoundTrips">The expected number of round trips, which redis-cli makes one after another.</param>
internal readonly record struct SlotStep(long Cursor, long Bytes, double PreloadedKeys, double RoundTrips)
{
    /// <summary>CLUSTER_MANAGER_MIGRATE_PIPELINE in redis-cli.c.</summary>
    private const int KeysPerCommand = 10;

    /// <summary>Plans a step that ends with the key that reaches either limit, or with the transfer.</summary>
    public static SlotStep Plan(Resharder resharder, SlotTransfer transfer, double bytesMax, double tripsMax)
    {
        (double bytes, double keys, double trips) = (0, 0, 0);
        foreach ((int part, long start, long end) in transfer.RangesUntil(transfer.Limit))
        {
            (long Keys, long Bytes) size = resharder.Sizes.Of(resharder.InitialMap, [part]);
            double density = (double)size.Bytes / SlotTransfer.PartitionWidth;
            (long After, long Bytes)[] written = [.. WrittenRows(resharder, transfer, start, end)];
            double keyDensity =
                ((double)size.Keys / SlotTransfer.PartitionWidth)
                + ((double)written.Count(row => row.Bytes > 0) / (end - start));
            double tripDensity =
                RoundTripsOfSlot(keyDensity * transfer.SlotWidth, resharder.Slots!.Move!.MasterCount)
                / transfer.SlotWidth;
            long cursor = start;
            foreach ((long position, long rowBytes) in written.Append((end, 0)))
            {
                double allowed =
                    bytes >= bytesMax || trips >= tripsMax
                        ? 0
                        : Math.Min((bytesMax - bytes) / density, (tripsMax - trips) / tripDensity);
                double gap = Math.Min(position - cursor, Math.Ceiling(allowed));
                cursor += (long)gap;
                trips += gap * tripDensity;
                bytes += gap * density;
                keys += gap * size.Keys / SlotTransfer.PartitionWidth;
                if (cursor < position)
                {
                    return new(cursor, (long)Math.Round(bytes), keys, trips);
                }

                bytes += rowBytes;
            }
        }

        return new(transfer.Limit, (long)Math.Round(bytes), keys, trips);
    }

    /// <summary>Returns the expected round trips for a slot with a mean number of keys.</summary>
    /// <remarks>
    /// Two SETSLOT commands open the slot, an empty GETKEYSINSLOT ends it, and every master gets a last SETSLOT. A
    /// batch of keys takes GETKEYSINSLOT, MIGRATE and the source's call to the target. The last one is about half full.
    /// </remarks>
    private static double RoundTripsOfSlot(double keys, int masters) =>
        3 + masters + (3 * Math.Min(keys, (keys + ((KeysPerCommand - 1) / 2.0)) / KeysPerCommand));

    /// <summary>Enumerates the position after each of the source's rows that was not preloaded, and its size.</summary>
    private static IEnumerable<(long After, long Bytes)> WrittenRows(
        Resharder resharder,
        SlotTransfer transfer,
        long start,
        long end
    ) =>
        from one in resharder.Slots!.KeysBetween(start, end)
        let row = transfer.Source.Replica.Machine.RowOf(one.Key)
        where row is not null
        select (
            one.Position + 1,
            resharder.Sizes.WrittenBytes(one.Key, Payload.Of(one.Key, row.Value.Value))
        );
}
