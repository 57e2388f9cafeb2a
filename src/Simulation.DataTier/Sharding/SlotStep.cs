namespace Simulation.Components.Sharding;

/// <summary>The next keys of a transfer. It represents consecutive MIGRATE commands of ten keys each.</summary>
/// <param name="Cursor">The transfer's cursor after the step.</param>
/// <param name="PreloadedKeys">The expected number of preloaded keys, which are spread evenly in a partition.</param>
internal readonly record struct SlotStep(long Cursor, long Bytes, double PreloadedKeys)
{
    /// <summary>Plans a step that ends with the key that reaches a size, or with the transfer.</summary>
    public static SlotStep Plan(Resharder resharder, SlotTransfer transfer, double bytesMax)
    {
        (double bytes, double keys) = (0, 0);
        foreach ((int part, long start, long end) in transfer.RangesUntil(transfer.Limit))
        {
            (long Keys, long Bytes) size = resharder.Sizes.Of(resharder.InitialMap, [part]);
            double density = (double)size.Bytes / SlotTransfer.PartitionWidth;
            long cursor = start;
            foreach (
                (long position, long rowBytes) in WrittenRows(resharder, transfer, start, end)
                    .Append((end, 0))
            )
            {
                double gap =
                    bytes >= bytesMax
                        ? 0
                        : Math.Min(position - cursor, Math.Ceiling((bytesMax - bytes) / density));
                cursor += (long)gap;
                bytes += gap * density;
                keys += gap * size.Keys / SlotTransfer.PartitionWidth;
                if (cursor < position)
                {
                    return new(cursor, (long)Math.Round(bytes), keys);
                }

                bytes += rowBytes;
            }
        }

        return new(transfer.Limit, (long)Math.Round(bytes), keys);
    }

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
