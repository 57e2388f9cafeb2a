using Simulation.Import.Input;

namespace Simulation.Import.Traces;

/// <summary>
/// Decides which resources belong to the same service. A service name is unique only in its namespace.
/// </summary>
internal static class ServiceIdentity
{
    /// <summary>The start of the name that an SDK uses if none is configured.</summary>
    private const string Unnamed = "unknown_service";

    /// <summary>Gives each span's resource its final service name, and reports what was split or merged.</summary>
    /// <param name="rename">Applies the user's aliases to a service name.</param>
    public static void Resolve(List<Span> spans, Func<string, string> rename, ImportLog log)
    {
        Dictionary<Resource, Resource> named = new(ReferenceEqualityComparer.Instance);
        foreach (
            IGrouping<string, Resource> namesakes in spans
                .Select(span => span.Resource)
                .Distinct<Resource>(ReferenceEqualityComparer.Instance)
                .GroupBy(resource => NameOf(resource, rename), StringComparer.Ordinal)
        )
        {
            Func<Resource, string> nameOf = NamesOf(namesakes, rename);
            foreach (Resource resource in namesakes)
            {
                named[resource] = resource with
                {
                    Service = nameOf(resource),
                    ShortName = rename(SafeNames.OfService(resource.Service)),
                };
            }

            if (ValuesOf(namesakes, nameOf) is { Length: > 1 } names)
            {
                log.Warnings.Add(
                    $"{namesakes.Key} is in several namespaces, so it becomes {string.Join(", ", names)}. "
                        + "If they are one service, merge them with 'aliases'."
                );
            }
        }

        spans.ForEach(span => span.Resource = named[span.Resource]);
        foreach (var service in named.Values.GroupBy(resource => resource.Service, StringComparer.Ordinal))
        {
            ReportMerges(service, log);
        }
    }

    private static string NameOf(Resource resource, Func<string, string> rename)
    {
        string name = SafeNames.OfService(resource.Service);
        return IsUnnamed(rename(name)) && resource.Deployment is { } workload
            ? SafeNames.OfService(workload)
            : name;
    }

    private static bool IsUnnamed(string name) =>
        name.StartsWith(Unnamed, StringComparison.Ordinal) || name == Resource.Unknown.Service;

    /// <summary>Returns a function that adds the namespace to a name if the namesakes differ in it.</summary>
    private static Func<Resource, string> NamesOf(
        IGrouping<string, Resource> namesakes,
        Func<string, string> rename
    )
    {
        string name = rename(namesakes.Key);
        Func<Resource, string?>[] namespaces = [one => one.ServiceNamespace, one => one.Namespace];
        Func<Resource, string?>[] differing = Array.FindAll(namespaces, of =>
            ValuesOf(namesakes, of).Length > 1
        );
        return resource =>
            differing.Select(of => of(resource)).OfType<string>().Distinct(StringComparer.Ordinal).ToArray()
                is { Length: > 0 } parts
                ? rename(SafeNames.OfService($"{name}.{string.Join('.', parts)}"))
                : name;
    }

    private static void ReportMerges(IGrouping<string, Resource> service, ImportLog log)
    {
        if (ValuesOf(service, resource => resource.Environment) is { Length: > 1 } environments)
        {
            log.Warnings.Add(
                $"{service.Key}: the replicas of {environments.Length} deployment environments are merged. "
                    + "Export the traces of one environment."
            );
        }

        if (ValuesOf(service, resource => resource.Deployment) is { Length: > 1 } workloads)
        {
            log.Warnings.Add(
                $"{service.Key}: the workloads {string.Join(", ", workloads)} are merged, because they share its name"
            );
        }

        if (IsUnnamed(service.Key) && ValuesOf(service, resource => resource.Instance) is not [not ""])
        {
            log.Warnings.Add(
                $"{service.Key}: all processes without a service name are merged. Set OTEL_SERVICE_NAME."
            );
        }
    }

    private static string[] ValuesOf(IEnumerable<Resource> resources, Func<Resource, string?> valueOf) =>
        [
            .. resources
                .Select(valueOf)
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];
}
