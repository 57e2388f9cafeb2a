using Simulation.Import.Model;

namespace Simulation.Import.Writing;

/// <summary>Writes a service, as a component or as a deployment, and records what it assumes.</summary>
/// <param name="callTimeout">A timeout that is longer than any client waits, which means no timeout.</param>
internal sealed class ServiceWriter(ScenarioDraft draft, TopologyWriter topology, long callTimeout)
{
    /// <summary>The pool size that means no limit.</summary>
    private const string Unlimited = "1000000";

    private readonly YamlText _text = draft.Text;
    private readonly StepWriter _steps = new(draft);

    public void WriteComponent(ServiceModel service)
    {
        string path = ScenarioDraft.PathOf(service);
        _text.Line(2, $"{service.Name}:", Describe(service)).Line(4, "kind: service");
        topology.WriteRunsOn(service, 4, path);
        WriteReplicas(service, 4, path);
        WriteOptions(service, 4, path);
    }

    public void WriteDeployment(ServiceModel service, DeploymentModel deployment)
    {
        string path = ScenarioDraft.PathOf(service);
        _text.Line(6, $"{service.Name}:", Describe(service));
        if (topology.HasPlaces)
        {
            topology.WriteRunsOn(service, 8, path);
        }

        if (topology.NeedsOwnNodes(service))
        {
            _text.Line(8, "placement: in-order", "one pod on each node");
        }

        WriteReplicas(service, 8, path);
        foreach ((string key, Sourced<string> value) in deployment.Settings)
        {
            _text.Line(8, $"{key}: {value.Value}", value.Origin);
        }

        if (deployment.Autoscaler is { Value: var hpa } autoscaler)
        {
            _text.Line(
                8,
                $"hpa: {{min: {hpa.Min}, max: {hpa.Max}, cpu: {hpa.CpuPercent}%}}",
                autoscaler.Origin
            );
        }

        _text.Line(8, "service:");
        WriteOptions(service, 10, $"{path}.service");
    }

    private static string? Describe(ServiceModel service)
    {
        string?[] notes =
        [
            service.Label == service.Name ? null : service.Label,
            service.IsTraced ? null : "not traced",
        ];
        return string.Join(": ", notes.OfType<string>()) is { Length: > 0 } text ? text : null;
    }

    /// <summary>Records how a service is assumed to choose among replicas in several places.</summary>
    private void AssumeBalancing(ServiceModel service, string path)
    {
        ServiceModel[] spread =
        [
            .. service
                .Dependencies.Select(call => call.Target.Service)
                .Where(callee => callee.Store is null && callee.Locations.Value.Distinct().Count() > 1),
        ];
        AssumedValue assumed = new(Assumption.Balancing, service.Name);
        if (Array.Exists(spread, callee => callee.Deployment is null))
        {
            draft.Assumed.Add(
                assumed with
                {
                    Path = $"{path}.balance.check.inter",
                    Value = "none",
                    Alternative = "1s",
                }
            );
        }

        if (
            !service.Balance.ContainsKey("by")
            && Array.Exists(spread, callee =>
                callee.Locations.Value.DistinctBy(one => (one.Cloud, one.Region)).Count() > 1
            )
        )
        {
            draft.Assumed.Add(
                assumed with
                {
                    Path = $"{path}.balance.by",
                    Value = "round-robin",
                    Alternative = "nearest",
                }
            );
        }
    }

    private void WriteReplicas(ServiceModel service, int indent, string path)
    {
        _text.Line(
            indent,
            $"replicas: {service.Replicas.Value}",
            Assumption.Replicas.OriginOf(service.Replicas)
        );
        if (service is { HasUnmodelledState: true, Replicas.Value: > 1 })
        {
            draft.Assumed.Add(new(Assumption.Stateless, service.Name) { Path = path, Value = "stateless" });
        }

        if (service.Replicas.IsAssumed)
        {
            draft.Assumed.Add(
                new(Assumption.Replicas, service.Name)
                {
                    Path = $"{path}.replicas",
                    Value = $"{service.Replicas.Value}",
                }
            );
        }
    }

    private void WriteOptions(ServiceModel service, int indent, string path)
    {
        string workers = service.Workers.Value is { } count ? $"{count}" : Unlimited;
        _text.Line(indent, $"workers: {workers}", Assumption.Workers.OriginOf(service.Workers));
        if (service.Workers.IsAssumed)
        {
            string? peak = service.PeakConcurrency is { } seen ? $"{seen}" : null;
            draft.Assumed.Add(
                new(Assumption.Workers, service.Name)
                {
                    Path = $"{path}.workers",
                    Value = workers,
                    Alternative = peak,
                }
            );
        }

        if (service.QueueLimit.Value is { } limit)
        {
            _text.Line(indent, $"queue: {{limit: {limit}}}", service.QueueLimit.Origin);
        }
        else if (service.QueueLimit.IsAssumed)
        {
            draft.Assumed.Add(
                new(Assumption.Queues, service.Name) { Path = $"{path}.queue.limit", Value = "unlimited" }
            );
        }

        if (service.Dependencies.Any())
        {
            _text
                .Line(indent, "while-waiting: held")
                .Line(indent, $"call-timeout: {Numbers.Timeout(callTimeout)}", "in effect, no timeout");
        }

        new PoolWriter(draft, callTimeout).Write(service, indent, path);
        if (service.Balance.Count > 0)
        {
            _text.Line(indent, "balance:");
            foreach ((string key, Sourced<string> value) in service.Balance)
            {
                _text.Line(indent + 2, $"{key}: {value.Value}", value.Origin);
            }
        }

        AssumeBalancing(service, path);
        _text.Line(indent, "endpoints:");
        service.Endpoints.ForEach(endpoint =>
            WriteEndpoint(endpoint, indent + 2, $"{path}.endpoints.{endpoint.Name}")
        );
    }

    private void WriteEndpoint(EndpointModel endpoint, int indent, string path)
    {
        long[] times = endpoint.ServiceTime.Value;
        string median = times.Length > 1 ? $", median {Numbers.Duration(times[times.Length / 2])}" : "";
        _text.Line(indent, $"{endpoint.Name}:").Line(indent + 2, $"route: {YamlText.Quote(endpoint.Route)}");
        string distribution = draft.Distribution(times, ScenarioDraft.TableOf(endpoint));
        _text.Line(
            indent + 2,
            $"service-time: {distribution}",
            Assumption.Times.OriginOf(endpoint.ServiceTime) + median
        );
        if (endpoint.ServiceTime.IsAssumed)
        {
            draft.Assumed.Add(
                new(Assumption.Times, endpoint.Service.Name)
                {
                    Path = $"{path}.service-time",
                    Value = distribution,
                }
            );
        }

        if (endpoint.ErrorRatio > 0)
        {
            _text.Line(indent + 2, $"errors: {Numbers.Percent(endpoint.ErrorRatio)}", "observed");
        }

        if (endpoint.Steps.Count > 0)
        {
            _text.Line(indent + 2, "steps:");
            _steps.Write(endpoint.Steps, indent + 4, $"{path}.steps");
        }
    }
}
