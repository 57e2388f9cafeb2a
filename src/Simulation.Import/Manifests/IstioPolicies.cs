using Simulation.Import.Inference;
using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Import.Manifests;

/// <summary>Applies VirtualServices and DestinationRules to the calls of a model.</summary>
/// <param name="serviceAt">Returns the service behind a host name, or null.</param>
internal sealed class IstioPolicies(SystemModel model, Func<string, ServiceModel?> serviceAt, ImportLog log)
{
    /// <summary>The name under <c>gateways</c> that means all sidecars.</summary>
    public const string Sidecars = "mesh";

    private const long DefaultBackoffNanoseconds = 25_000_000;

    public void Apply(ManifestSet manifests)
    {
        foreach (Manifest routing in manifests.OfKind("VirtualService"))
        {
            ApplyVirtualService(routing);
        }

        foreach (Manifest rule in manifests.OfKind("DestinationRule"))
        {
            ApplyDestinationRule(rule);
        }

        foreach (
            Manifest route in manifests
                .OfKind("HTTPRoute")
                .Where(route =>
                    route.Spec["rules"].Items.Any(rule => rule.Has("timeouts") || rule.Has("retry"))
                )
        )
        {
            Omit(route, "timeouts and retries");
        }
    }

    private static long? DurationOf(YamlValue parent, string key) =>
        parent[key].IsEmpty || parent[key].Text == "0" ? null
        : QuantityText.TryDuration(parent[key].Text ?? "", out SimDuration duration, out _)
        && duration >= SimDuration.Zero
            ? (
                duration == SimDuration.Zero
                    ? null
                    : Math.Min(duration.Nanoseconds, DependencyInference.TimeoutNanosecondsMax)
            )
        : throw parent[key].Invalid(key, "a duration such as 500ms or 2s");

    private static bool MatchesAll(YamlValue route) =>
        route["match"].IsEmpty
        || route["match"]
            .Items.Any(match =>
                match.Entries.All(entry =>
                    entry.Key.Text == "name" || (entry.Key.Text == "uri" && entry.Value["prefix"].Text == "/")
                )
            );

    private static string? OutliersOf(YamlValue outliers)
    {
        string key = Array.Find(
            ["consecutive5xxErrors", "consecutiveGatewayErrors", "consecutiveErrors"],
            one => outliers[one].AsInteger(one, 0) > 0
        ) ?? "consecutive5xxErrors";
        int failures = outliers[key].AsInteger(key, 0) ?? 5;
        string Time(string name, long fallback) =>
            Numbers.Timeout(Math.Max(DurationOf(outliers, name) ?? fallback, 1_000_000));
        return failures == 0
            ? null
            : $"{{failures: {failures}, for: {Time("baseEjectionTime", 30_000_000_000)}, "
                + $"forget-after: {Time("interval", 10_000_000_000)}, "
                + $"max: {outliers["maxEjectionPercent"].AsInteger("maxEjectionPercent", 0, 100) ?? 10}%}}";
    }

    private void Omit(Manifest manifest, string what) => log.NotModelled.Add($"{manifest}: {what}");

    private List<Dependency> CallsTo(Manifest manifest, IEnumerable<YamlValue> hosts, bool hasPolicy)
    {
        ServiceModel[] targets = [.. hosts.Select(host => serviceAt(host.Text ?? "")).OfType<ServiceModel>()];
        List<Dependency> calls = [.. model.Dependencies.Where(call => targets.Contains(call.Target.Service))];
        if (calls.Count == 0 && hasPolicy)
        {
            Omit(manifest, "its policy, because no imported service calls its host");
        }

        return calls;
    }

    private void ApplyVirtualService(Manifest routing)
    {
        IReadOnlyList<YamlValue> routes = routing.Spec["http"].Items;
        (string What, bool IsUsed)[] omissions =
        [
            ("routes that match headers, paths or callers", routes.Any(route => !MatchesAll(route))),
            ("fault injection", routes.Any(route => route.Has("fault"))),
            ("weights", routes.Any(route => route["route"].Items.Count > 1)),
            (
                "subsets",
                routes
                    .SelectMany(route => route["route"].Items)
                    .Any(route => route["destination"].Has("subset"))
            ),
            ("mirroring", routes.Any(route => route.Has("mirror") || route.Has("mirrors"))),
        ];
        if (Array.Exists(omissions, omission => omission.IsUsed))
        {
            Omit(
                routing,
                string.Join(
                    "; ",
                    omissions.Where(omission => omission.IsUsed).Select(omission => omission.What)
                )
            );
        }

        if (routes.FirstOrDefault(MatchesAll) is not { } all || !(all.Has("timeout") || all.Has("retries")))
        {
            return;
        }

        if (
            routing.Spec["gateways"].Items is { Count: > 0 } gateways
            && gateways.All(name => name.Text != Sidecars)
        )
        {
            Omit(routing, "timeouts and retries at the ingress gateway");
            return;
        }

        ApplyRoute(routing, all);
    }

    private void ApplyRoute(Manifest routing, YamlValue route)
    {
        YamlValue retries = route["retries"];
        int? attempts = retries["attempts"].AsInteger("attempts", 0);
        (long? overall, long? perTry) = (
            DurationOf(route, "timeout"),
            attempts > 0 ? DurationOf(retries, "perTryTimeout") : null
        );
        long? shortest = overall < perTry ? overall : perTry ?? overall;
        if (attempts > 0 && overall < (decimal?)shortest * (attempts + 1L))
        {
            Omit(routing, "the overall timeout of a retried call, so each attempt gets its own");
        }

        if (attempts > 0 && retries["retryOn"].Text?.Contains("5xx", StringComparison.Ordinal) != true)
        {
            Omit(routing, "retryOn, so every failure is retried");
        }

        Sourced<long?>? timeout = shortest is { } value
            ? new(Math.Max(value, DependencyInference.TimeoutNanosecondsMin), Source.Declared, route.Location)
            : null;
        string backoff =
            $"exponential({Numbers.Timeout(DurationOf(retries, "backoff") ?? DefaultBackoffNanoseconds)})";
        Sourced<RetryPolicy?>? retry = attempts is { } max
            ? new(max == 0 ? null : new(max, backoff), Source.Declared, retries.Location)
            : null;
        CallsTo(routing, routing.Spec["hosts"].Items, hasPolicy: true)
            .ForEach(call => log.ChoosePolicy(call, timeout, retry));
    }

    private void ApplyDestinationRule(Manifest rule)
    {
        YamlValue policy = rule.Spec["trafficPolicy"];
        if (!rule.Spec["subsets"].IsEmpty || policy.Has("portLevelSettings"))
        {
            Omit(rule, policy.Has("portLevelSettings") ? "subsets and port-level settings" : "subsets");
        }

        YamlValue pool = policy["connectionPool"];
        int? Limit(string protocol, string key) =>
            pool[protocol][key].AsInteger(key, 0) is > 0 and var limit ? limit : null;
        int? active = new[] { Limit("http", "http2MaxRequests"), Limit("tcp", "maxConnections") }.Min();
        string? strategy = StrategyOf(rule, policy["loadBalancer"]);
        string? outliers = policy.Has("outlierDetection") ? OutliersOf(policy["outlierDetection"]) : null;
        foreach (
            Dependency call in CallsTo(
                rule,
                [rule.Spec["host"]],
                active is not null || strategy is not null || outliers is not null
            )
        )
        {
            // Envoy rejects requests above http2MaxRequests, and queues those that wait for a connection.
            int queue =
                active == Limit("http", "http2MaxRequests")
                    ? 0
                    : Limit("http", "http1MaxPendingRequests") ?? int.MaxValue / 2;
            call.Bulkhead = active is null
                ? call.Bulkhead
                : new($"{{limit: {active}, queue: {queue}}}", Source.Declared, pool.Location);
            SetBalance(call.Caller.Service, "by", strategy, policy["loadBalancer"]);
            SetBalance(call.Caller.Service, "outliers", outliers, policy["outlierDetection"]);
        }
    }

    private string? StrategyOf(Manifest rule, YamlValue balancer)
    {
        string? strategy = balancer["simple"].Text switch
        {
            "ROUND_ROBIN" => "round-robin",
            "LEAST_REQUEST" or "LEAST_CONN" => "choices",
            "RANDOM" => "random",
            _ => null,
        };
        if (balancer.Entries.Count > (strategy is null ? 0 : 1))
        {
            Omit(rule, "load balancer settings other than round robin, least request and random");
        }

        return strategy;
    }

    private void SetBalance(ServiceModel caller, string key, string? yaml, YamlValue origin)
    {
        if (
            yaml is not null
            && !caller.Balance.TryAdd(key, new(yaml, Source.Declared, origin.Location))
            && caller.Balance[key].Value != yaml
        )
        {
            log.Conflicts.Add(
                $"{caller.Name} has one balance.{key} for all its calls: using "
                    + $"{caller.Balance[key].Evidence}, not {origin.Location}"
            );
        }
    }
}
