namespace Simulation.Kernel.Faults;

/// <summary>The fault categories, which sweeps use to group failures.</summary>
internal static class FaultClass
{
    /// <summary>Faults that affect messages between nodes.</summary>
    public const string Network = "network";

    /// <summary>Faults that affect machines and their processes.</summary>
    public const string Node = "node";

    /// <summary>Faults that affect disks.</summary>
    public const string Disk = "disk";

    /// <summary>Faults that affect node clocks.</summary>
    public const string Clock = "clock";

    /// <summary>Faults that affect whole zones, regions or clouds.</summary>
    public const string Place = "place";

    /// <summary>Gray failures, which health checks do not detect.</summary>
    public const string Gray = "gray";

    /// <summary>Faults that affect data stores.</summary>
    public const string Store = "store";

    /// <summary>Faults that change the content or rate of client requests.</summary>
    public const string Client = "client";

    /// <summary>Faults that affect service discovery and authorization.</summary>
    public const string NameService = "name-service";

    /// <summary>Faults that do not declare a category.</summary>
    public const string Other = "other";

    /// <summary>All categories, in listing order.</summary>
    public static IReadOnlyList<string> All { get; } =
    [Network, Node, Disk, Clock, Place, Gray, Store, Client, NameService, Other];
}
