using Simulation.Kernel.Networking;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>The state of one promotion, which the operator and the chosen standby share.</summary>
internal sealed class PromotionOrder
{
    /// <summary>Whether the old primary keeps its role, even in contact with its successor.</summary>
    public bool LeavesOldPrimary { get; set; }

    /// <summary>Why the standby was not promoted, as the words that follow its name, or null.</summary>
    public string? Refusal { get; set; }

    /// <summary>Whether the operator demotes the old primary on contact, without waiting for the monitors.</summary>
    public bool RejoinsOldPrimary { get; private set; }

    /// <summary>Ends <see cref="LeavesOldPrimary"/>.</summary>
    public void Rejoin() =>
        (RejoinsOldPrimary, LeavesOldPrimary) = (RejoinsOldPrimary || LeavesOldPrimary, false);
}

/// <summary>An operator's command to a standby to become the primary.</summary>
internal sealed record PromoteCommand(PromotionOrder Order) : IControlMessage;
