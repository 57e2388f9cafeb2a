using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Storage;

namespace Simulation.Kernel.Faults;

/// <summary>
/// The base class of faults that apply a <see cref="DiskRule"/> to each selected node while they are active.
/// </summary>
/// <param name="options">Selects the nodes.</param>
internal abstract class DiskFault(NodeTarget options)
    : NodeFault(options, "disk affected", "disks affected", isTouch: false)
{
    private readonly List<(Node Node, DiskRule Rule)> _rules = [];

    /// <inheritdoc/>
    private protected override NodeRequirement Requirement => NodeRequirement.Disk;

    /// <inheritdoc/>
    protected sealed override void Hurt(Node node, FaultContext context)
    {
        DiskRule rule = CreateRule(context);
        _rules.Add((node, rule));
        node.Device.AddRule(rule);
    }

    /// <inheritdoc/>
    protected sealed override void Mend(Node node, FaultContext context)
    {
        (Node Node, DiskRule Rule) entry = _rules.Find(other => ReferenceEquals(other.Node, node));
        _rules.Remove(entry);
        node.Device.RemoveRule(entry.Rule);
    }

    /// <summary>Creates a rule that changes the outcome of a fraction of the syncs.</summary>
    /// <param name="fraction">The fraction of syncs affected.</param>
    /// <param name="outcome">The outcome of an affected sync.</param>
    /// <param name="context">Provides the random stream.</param>
    /// <param name="syncs">Counts the affected syncs.</param>
    private protected static DiskRule CreateSyncRule(
        Ratio fraction,
        SyncFate outcome,
        FaultContext context,
        FaultEffect.Tally syncs
    ) => new SyncRule(fraction, outcome, context, syncs);

    /// <summary>Creates a rule that changes the outcome of a fraction of the record writes.</summary>
    /// <param name="fraction">The fraction of records affected.</param>
    /// <param name="outcome">The outcome for an affected record.</param>
    /// <param name="context">Provides the random stream.</param>
    /// <param name="records">Counts the affected records.</param>
    private protected static DiskRule CreateRecordRule(
        Ratio fraction,
        RecordFate outcome,
        FaultContext context,
        FaultEffect.Tally records
    ) => new RecordRule(fraction, outcome, context, records);

    /// <summary>Creates the rule for one disk.</summary>
    protected abstract DiskRule CreateRule(FaultContext context);

    private sealed class SyncRule(
        Ratio fraction,
        SyncFate outcome,
        FaultContext context,
        FaultEffect.Tally syncs
    ) : DiskRule
    {
        public override SyncFate DecideSync()
        {
            if (!fraction.Happens(context.Random))
            {
                return SyncFate.Done;
            }

            syncs.Add();
            return outcome;
        }
    }

    private sealed class RecordRule(
        Ratio fraction,
        RecordFate outcome,
        FaultContext context,
        FaultEffect.Tally records
    ) : DiskRule
    {
        public override RecordFate DecideRecord()
        {
            if (!fraction.Happens(context.Random))
            {
                return RecordFate.Written;
            }

            records.Add();
            return outcome;
        }
    }
}
