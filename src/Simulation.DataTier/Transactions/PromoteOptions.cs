using System.ComponentModel;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Transactions;

/// <summary>The options of <c>promote:</c>.</summary>
[DefaultProperty(nameof(Policy))]
internal sealed record PromoteOptions : IValidatedOptions
{
    [Option(
        "Who promotes a standby. With auto, it happens as soon as a majority loses contact with the "
            + "primary. With manual, an operator does it after the 'decision' time, and needs no majority.",
        Default = "auto, or manual with 'decision'"
    )]
    [Decision(IsOnlyIfSet = true)]
    public PromotionPolicy Policy { get; init; } = PromotionPolicy.Auto;

    [Option(
        "The locations that vote on a promotion, which needs a majority. A location without data is "
            + "a witness. With 'policy: manual', the operator keeps a primary that reaches a majority. "
            + "Requires 'primary' and 'replicas'.",
        Names = NameKind.Place,
        Default = "the locations of 'primary' and 'replicas'"
    )]
    public IReadOnlyList<string> Quorum { get; init; } = [];

    [Option(
        "The time an operator takes to decide on promotion after the primary stops responding. "
            + "It implies 'policy: manual'. If off, only the promote fault promotes a standby."
    )]
    public Distribution? Decision { get; init; }

    [Option(
        "The time an elected standby needs before it starts serving. A control plane outage extends " + "it.",
        Default = "the product's value, or no delay"
    )]
    public Distribution? Takes { get; init; }

    /// <summary>
    /// Returns the protocol's promotion settings, with <paramref name="defaults"/> supplying the unset values.
    /// </summary>
    /// <param name="hasRegions">Whether the group has two tiers, so that its control plane decides.</param>
    internal PromotionOptions ApplyTo(PromotionOptions defaults, bool hasRegions) =>
        defaults with
        {
            Decision = Decision ?? defaults.Decision,
            Takes = Takes ?? defaults.Takes,
            Operator = defaults.Operator || (Decision is not null && !hasRegions),
            ByHand = defaults.ByHand || (Policy == PromotionPolicy.Manual && Decision is null),
        };

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Policy != PromotionPolicy.Manual && Decision is not null)
        {
            yield return (
                "policy",
                "'decision' is an operator's response time, so it requires 'policy: manual'"
            );
        }
    }
}

/// <summary>Whether a standby is promoted automatically or by an operator.</summary>
internal enum PromotionPolicy
{
    /// <summary>The replicas promote a standby automatically.</summary>
    Auto,

    /// <summary>An operator decides on the promotion.</summary>
    Manual,
}
