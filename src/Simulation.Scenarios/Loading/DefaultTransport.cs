using Simulation.Components.Workloads;
using Simulation.Kernel.Options;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Defaults each workload's transport to TCP, which the clients of real systems use.</summary>
internal static class DefaultTransport
{
    private const string TransportKey = "transport";

    /// <summary>Returns the scenario with a transport set on every workload.</summary>
    public static YamlMap AddDefaults(YamlMap root) =>
        root.EntryOf("workload") is { Value: YamlList workloads } entry
            ? root.With(
                entry.Key,
                workloads with
                {
                    Items = [.. workloads.Items.Select(one => one is YamlMap map ? WithTransport(map) : one)],
                }
            )
            : root;

    private static YamlMap WithTransport(YamlMap workload) =>
        workload[TransportKey] is null
            ? workload.With(
                Scalar(workload, TransportKey),
                Scalar(workload, KebabCase.Of($"{Transport.Tcp}"))
            )
            : workload;

    private static YamlScalar Scalar(YamlMap source, string text) => new(source.Span, text, IsPlain: true);
}
