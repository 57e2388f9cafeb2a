namespace Simulation.Measurement.Facts;

/// <summary>Explanations for measurements that a run could not make.</summary>
internal static class UnknownReasons
{
    public const string ReplicasNotRecorded =
        "simlab cannot see the data in a real system or an application.";

    public const string LossesNotRecorded =
        "More writes may have been lost, because simlab cannot see the data in a real system or an application.";

    public const string ConflictsNotRecorded =
        "Only built-in stores in a simulated run record why a write was lost. Use lost_writes instead.";

    public const string NoRequestsAtFault =
        "No client was sending requests when the fault struck, so the RTO is unknown. "
        + "Let the load run longer, place clients outside the fault, or set 'clients: spared' on it.";

    public const string EventsNotRecorded = "Component events are recorded only in simulated runs.";

    public const string MetricsNotRecorded =
        "Component, network and cost metrics are recorded only in simulated runs.";

    public static string InsideClass(string name) =>
        $"The data inside the class {name} is hidden from simlab.";
}
