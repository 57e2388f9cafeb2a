using Simulation.Import.Input;
using Simulation.Import.Manifests;
using Simulation.Import.Model;

namespace Simulation.Import.Facts;

/// <summary>What the user states about a service. A null member is not stated.</summary>
internal sealed record ServiceFacts(
    YamlValue Name,
    Sourced<int?>? Workers,
    Sourced<int?>? QueueLimit,
    Sourced<int>? Replicas,
    Sourced<long>? ServiceTime,
    Sourced<IReadOnlyList<Location>>? Locations,
    StoreFacts Store
);

/// <summary>What the user states about the calls from one service to another. A null member is not stated.</summary>
/// <param name="Key">The key, for error positions.</param>
/// <param name="From">The caller, as a service or as "service/endpoint".</param>
/// <param name="To">The callee, in the same form.</param>
internal sealed record CallFacts(YamlValue Key, string From, string To, ConnectionFacts Connections)
{
    public Sourced<long?>? Timeout { get; init; }

    public Sourced<RetryPolicy?>? Retry { get; init; }

    public Sourced<bool>? IsOptional { get; init; }

    public Sourced<bool>? IsAsync { get; init; }

    public Sourced<bool>? Redraws { get; init; }

    /// <summary>The fraction of requests that make a call that no trace shows.</summary>
    public Sourced<double>? Probability { get; init; }
}

/// <summary>The file in which the user states what traces and manifests do not show.</summary>
internal sealed class FactsFile
{
    private readonly Dictionary<string, (YamlValue Key, string Target)> _aliases = new(
        StringComparer.Ordinal
    );
    private readonly SortedSet<string> _renamedNames = new(StringComparer.Ordinal);

    public List<ServiceFacts> Services { get; } = [];

    public List<CallFacts> Calls { get; } = [];

    public Sourced<long>? ClientTimeout { get; private set; }

    /// <summary>Parses and validates a facts file.</summary>
    /// <exception cref="ImportException">The file has errors. The message lists all of them.</exception>
    public static FactsFile Parse(string file, string text)
    {
        FactsFile facts = new();
        FactValues values = new();
        foreach ((int index, YamlValue root) in YamlParser.Parse(file, text).Index())
        {
            if (index > 0)
            {
                values.Report(root, "a facts file has one document; remove the '---' before this line");
            }

            values.Map(root, "services: {web: {workers: 12}}", "services", "calls", "clients", "aliases");
            facts.ReadServices(root["services"], values);
            facts.ReadCalls(root["calls"], values);
            facts.ReadAliases(root["aliases"], values);
            values.Map(root["clients"], "{timeout: 4s}", "timeout");
            facts.ClientTimeout = values.ClientTimeout(root["clients"]);
        }

        values.ThrowIfInvalid();
        return facts;
    }

    /// <summary>Applies the aliases to the name of a service or workload.</summary>
    public string Rename(string name)
    {
        _renamedNames.Add(name);
        return _aliases.TryGetValue(name, out (YamlValue Key, string Target) alias) ? alias.Target : name;
    }

    /// <summary>Reports the aliases that matched no name that was passed to <see cref="Rename"/>.</summary>
    public void ReportUnusedAliases(FactValues values)
    {
        foreach (
            (string name, (YamlValue key, _)) in _aliases.Where(alias => !_renamedNames.Contains(alias.Key))
        )
        {
            values.Report(
                key,
                $"no service or workload is named '{name}'; {FactValues.Suggest(name, _renamedNames)}"
            );
        }
    }

    private void ReadServices(YamlValue services, FactValues values)
    {
        foreach ((YamlValue name, YamlValue service) in values.Map(services, "web: {workers: 12}"))
        {
            values.Map(
                service,
                "{workers: 12, queue: {limit: 30}}",
                ["workers", "queue", "replicas", "service-time", .. LocationFacts.Keys, .. StoreFacts.Keys]
            );
            values.Map(service["queue"], "{limit: 30}", "limit");
            Services.Add(
                new(
                    name,
                    values.Limit(service, "workers", 1),
                    values.Limit(service["queue"], "limit", 0),
                    values.Count(service, "replicas", 1, DeploymentReader.ReplicasMax),
                    values.Duration(service, "service-time"),
                    LocationFacts.Read(service, values),
                    new(service, values)
                )
            );
        }
    }

    private void ReadCalls(YamlValue calls, FactValues values)
    {
        foreach ((YamlValue key, YamlValue call) in values.Map(calls, "web -> catalog: {timeout: 800ms}"))
        {
            values.Map(
                call,
                "{timeout: 800ms, optional: false}",
                "timeout",
                "retry",
                "optional",
                "async",
                "redraw",
                "probability",
                "pool",
                "hold-during",
                "on-miss"
            );
            if (
                key.Text?.Split("->", StringSplitOptions.TrimEntries)
                is not [{ Length: > 0 } from, { Length: > 0 } to]
            )
            {
                values.Report(
                    key,
                    $"'{key.Text}' is not a call; write the caller and the callee, such as 'web -> catalog'"
                );
                continue;
            }

            Calls.Add(
                new(key, from, to, new(call, values))
                {
                    Timeout = values.Timeout(call),
                    Retry = values.Retry(call),
                    IsOptional = values.Flag(call, "optional"),
                    IsAsync = values.Flag(call, "async"),
                    Redraws = values.Flag(call, "redraw"),
                    Probability = values.Probability(call, "probability"),
                }
            );
            if (Calls[^1] is { IsOptional.Value: true, IsAsync.Value: true })
            {
                values.Report(
                    call["optional"],
                    "an asynchronous call never fails its request; remove 'optional'"
                );
            }
        }
    }

    private void ReadAliases(YamlValue aliases, FactValues values)
    {
        foreach ((YamlValue name, YamlValue target) in values.Map(aliases, "{web-v2: web}"))
        {
            if (target.Text is not { Length: > 0 } text || text.Any(char.IsControl))
            {
                values.Report(target, $"the alias of '{name.Text}' must be the name of a service");
            }
            else if (aliases.Has(text))
            {
                values.Report(target, $"'{text}' is itself renamed; give the final name");
            }
            else
            {
                _aliases[name.Text ?? ""] = (name, text);
            }
        }
    }
}
