using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Kernel.Options;

namespace Simulation.Import.Manifests;

/// <summary>Completes a model that has manifests but no traces.</summary>
internal static class Skeleton
{
    private const double AssumedRate = 10;

    /// <summary>
    /// Adds the candidate calls. Sends load to the named services, else to the exposed ones, else to those that
    /// nothing calls.
    /// </summary>
    /// <exception cref="ImportException">A named service does not exist.</exception>
    public static void Complete(
        SystemModel model,
        IReadOnlyList<string> names,
        IEnumerable<ServiceModel> exposed,
        double? rate,
        ImportLog log
    )
    {
        ServiceModel Find(string name) =>
            model.FindService(name)
            ?? throw new ImportException(
                $"--entry: unknown service '{name}'; "
                    + $"{Spelling.Instead(name, model.Services.Select(service => service.Name))}"
            );

        List<ServiceModel> entries = [.. (names.Count > 0 ? names.Select(Find) : exposed).Distinct()];
        AddCandidateCalls(model, entries, log);
        if (entries.Count == 0)
        {
            List<ServiceModel> roots =
            [
                .. model.Services.Except(model.Dependencies.Select(call => call.Target.Service)),
            ];
            entries = roots.Exists(root => root.Store is null)
                ? roots.FindAll(root => root.Store is null)
                : roots;
        }

        foreach (ServiceModel service in entries.OrderBy(service => service.Name, StringComparer.Ordinal))
        {
            model.AddEntry(
                service.Endpoints[0],
                rate is { } total ? new(total / entries.Count, Source.Stated, "--rate") : new(AssumedRate),
                null
            );
        }
    }

    /// <summary>Warns about the services that no entry reaches.</summary>
    public static void ListUnreachable(SystemModel model, ImportLog log)
    {
        const string advice = "import traces too, or state the calls in the facts file";
        string unreached = string.Join(
            ", ",
            model
                .Services.Except(
                    EndpointModel
                        .ReachedFrom(model.Entries.Select(entry => entry.Endpoint))
                        .Select(one => one.Service)
                )
                .Select(service => service.Name)
        );
        if (model.IsSkeleton && !model.Dependencies.Any() && model.Services.Exists(one => one.Store is null))
        {
            string result = unreached.Length > 0 ? $", so no entry reaches {unreached}" : "";
            log.Warnings.Add($"no calls between services were found in the manifests{result}; {advice}");
        }
        else if (unreached.Length > 0)
        {
            log.Warnings.Add($"no known call leads from an entry to {unreached}; {advice}");
        }
    }

    /// <summary>
    /// Adds the candidate edges as calls that are never made, so that a survey can follow them. The search starts at
    /// the entries, so it cuts a cycle at the call that leads back towards them.
    /// </summary>
    private static void AddCandidateCalls(SystemModel model, List<ServiceModel> entries, ImportLog log)
    {
        ILookup<string, string> candidates = model.CandidateEdges.ToLookup(
            edge => edge.From,
            edge => edge.To,
            StringComparer.Ordinal
        );
        Dictionary<string, EndpointModel> byName = model.Services.ToDictionary(
            one => one.Name,
            one => one.Endpoints[0],
            StringComparer.Ordinal
        );
        Dictionary<EndpointModel, bool> isOnPath = [];
        entries.Concat(model.Services).ToList().ForEach(service => Visit(service.Endpoints[0]));

        void Visit(EndpointModel caller)
        {
            if (!isOnPath.TryAdd(caller, true))
            {
                return;
            }

            caller.Dependencies.ForEach(stated => Visit(stated.Target));
            foreach (
                EndpointModel callee in candidates[caller.Service.Name]
                    .Select(byName.GetValueOrDefault)
                    .OfType<EndpointModel>()
            )
            {
                Dependency call = new(caller, callee) { Exists = new(true) };
                if (isOnPath.TryGetValue(callee, out bool isAbove) ? isAbove : callee.Reaches(caller))
                {
                    log.NotModelled.Add($"the candidate call {call.Edge}, which would close a cycle");
                    continue;
                }

                caller.Dependencies.Add(call);
                caller.Steps.Add(new CallStep(call) { Probability = 0 });
                Visit(callee);
            }

            isOnPath[caller] = false;
        }
    }
}
