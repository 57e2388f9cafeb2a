using Simulation.Histories;

namespace Simulation.Checkers.Specifications;

/// <summary>The catalogue of sequential specifications.</summary>
internal static class SpecificationCatalog
{
    /// <summary>All specifications, in the order in which they are matched against a history.</summary>
    public static IReadOnlyList<Specification> All { get; } =
    [
        new Register(hasCas: false),
        new Register(hasCas: true),
        new TextStore(),
        new MultiRegister(Value.Nil),
        new Mutex(),
        new ElementSet(),
        new ReadableSet(),
        new Counter(),
        new Container(ContainerOrder.FirstIn),
        new Container(ContainerOrder.LastIn),
        new Container(ContainerOrder.Least),
    ];

    /// <summary>Returns the first specification that supports a history, or null if none does.</summary>
    public static Specification? For(History history) =>
        All.FirstOrDefault(specification => specification.Understands(history)) switch
        {
            MultiRegister => MultiRegister.For(history),
            var specification => specification,
        };
}
