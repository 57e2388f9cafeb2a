using Simulation.Kernel.Storage;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>torn-write</c> fault.</summary>
internal sealed record TornWriteOptions : NodeTarget;

/// <summary>A fault that tears in-flight writes when a node crashes.</summary>
internal sealed class TornWrite(TornWriteOptions options) : DiskFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<TornWriteOptions>(
            "torn-write",
            "Tears in-flight writes when a node crashes. Only some records reach the disk, and the "
                + "last one is corrupted.",
            options => new TornWrite(options)
        ) with
        {
            Class = FaultClass.Disk,
            Swarm = new(draw => draw.AtTheVictim()) { LosesData = true },
        };

    /// <inheritdoc/>
    protected override DiskRule CreateRule(FaultContext context) => new TearRule(context);

    private sealed class TearRule(FaultContext context) : DiskRule
    {
        private readonly FaultEffect.Tally _tornTally = context.Effect.Of("write torn", "writes torn");

        public override bool TearsWrites => true;

        public override int DrawTorn(int records)
        {
            _tornTally.Add();
            return context.Random.NextBelow(records);
        }
    }
}
