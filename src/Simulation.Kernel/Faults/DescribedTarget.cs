using Simulation.Kernel.Nodes;

namespace Simulation.Kernel.Faults;

/// <summary>Reads the target of an extension's fault, which has only <see cref="Fault.Target"/> to state it.</summary>
internal static class DescribedTarget
{
    private static readonly char[] Separators = [' ', ',', ':', '|', '@'];

    /// <summary>Records the component, the nodes and the places that a description names.</summary>
    public static void Record(FaultContext context, PlannedFault plan, string description)
    {
        string words = Delimit(description);
        bool IsNamed(string? name) =>
            !string.IsNullOrEmpty(name) && words.Contains(Delimit(name), StringComparison.Ordinal);

        bool selectsPlaces = plan.Options is NodeTarget || plan.Kind.Class == FaultClass.Place;
        string? component = selectsPlaces
            ? null
            : context.World.Processes.Select(process => process.Owner?.Component).FirstOrDefault(IsNamed);
        bool IsHit(Node node) =>
            (IsNamed(node.Name) && node.Name != component)
            || (
                selectsPlaces
                && (
                    IsNamed(node.Place.Zone)
                    || IsNamed($"{node.Place.Region}/{node.Place.Zone}")
                    || IsNamed(node.Place.Region)
                    || IsNamed(node.Place.Cloud)
                )
            );

        context.Activation.Component = component;
        context.Activation.HitNodes([.. context.World.Topology.Nodes.Where(IsHit)]);
    }

    private static string Delimit(string text) => $" {string.Join(' ', text.Split(Separators))} ";
}
