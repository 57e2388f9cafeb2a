using Simulation.Kernel.Nodes;

namespace Simulation.Measurement.Recovery;

/// <summary>The network paths from the replicas that had a write to the replicas that needed it.</summary>
/// <param name="senders">The nodes that had the write.</param>
/// <param name="receivers">The nodes that needed it.</param>
internal sealed class ReplicationPaths(Node[] senders, Node[] receivers)
{
    /// <summary>Returns whether an incident affects these paths or does not target particular paths.</summary>
    public bool MayBeAffectedBy(Incident incident) =>
        CountReceivers(incident, isOutgoing: true) + CountReceivers(incident, isOutgoing: false) > 0;

    /// <summary>
    /// Returns the incidents that cut the senders off. If some cut them off from at least half of the replicas, the
    /// others were not needed and are left out. Incidents that drop only replies count if none drops the write.
    /// </summary>
    public Incident[] CutsAmong(IEnumerable<Incident> incidents)
    {
        Incident[] cuts = [.. incidents.Where(incident => incident.Impact == FaultImpact.Disconnects)];
        bool isOutgoing = Array.Exists(cuts, cut => CountReceivers(cut, isOutgoing: true) > 0);
        Incident[] sufficient = Array.FindAll(cuts, cut =>
            2 * CountReceivers(cut, isOutgoing) >= senders.Length + receivers.Length
        );
        return sufficient.Length > 0
            ? sufficient
            : Array.FindAll(cuts, cut => CountReceivers(cut, isOutgoing) > 0);
    }

    /// <summary>Returns the number of receivers whose path to or from a sender the incident may affect.</summary>
    private int CountReceivers(Incident incident, bool isOutgoing) =>
        incident.Paths is { } paths
            ? receivers.Count(receiver =>
                senders.Any(sender =>
                    isOutgoing ? paths.Includes(sender, receiver) : paths.Includes(receiver, sender)
                )
            )
            : receivers.Length;
}
