using Simulation.Applications.Servers;
using Simulation.Components;

namespace Simulation.Applications.Kinds;

/// <summary>The component kinds that need a worker process, and so are not in the catalogue of models.</summary>
internal static class ApplicationKinds
{
    /// <summary>Returns a catalogue that also has the kinds for applications.</summary>
    public static KindCatalog AddTo(KindCatalog kinds) =>
        kinds with
        {
            Components =
            [
                .. kinds.Components,
                DotnetComponent.Kind,
                SqliteComponent.Kind,
                ServerComponent.PostgresKind,
                ServerComponent.RedisKind,
                RabbitMqDefinition.Kind,
            ],
        };
}
