using Simulation.Components;

namespace Simulation.Services.Options;

/// <summary>Checks a service's endpoints against its other options.</summary>
internal static class ServiceEndpoints
{
    private const int EndpointsMax = 1000;

    /// <summary>Returns each invalid key with an error message.</summary>
    public static IEnumerable<(string Key, string Message)> Validate(ServiceOptions options)
    {
        if (options.Endpoints.Count == 0)
        {
            yield break;
        }

        if (options.Endpoints.Count > EndpointsMax)
        {
            yield return ("endpoints", $"a service can have at most {EndpointsMax} endpoints");
        }

        if (options.Calls.Count > 0)
        {
            yield return (
                "calls",
                "set either 'calls' or 'endpoints': move the calls to an endpoint's 'steps'"
            );
        }

        if (options.Idempotent && options.Endpoints.All(one => one.Value.Run is not null))
        {
            yield return (
                "idempotent",
                "'idempotent' has no effect with 'run': claim a key with putIfAbsent in the function"
            );
        }

        if (options.CallOrder != CallOrder.Sequential)
        {
            yield return ("call-order", "'call-order' has no effect with 'endpoints': use a 'parallel' step");
        }

        if (options.Batch is not null && options.Endpoints.Any(one => one.Value.ServiceTime is not null))
        {
            yield return (
                "batch",
                "an endpoint's 'service-time' has no effect with 'batch': use 'batch.time'"
            );
        }

        foreach (string name in options.Endpoints.Select(one => one.Key).Where(name => !IsName(name)))
        {
            yield return (
                "endpoints",
                $"'{name}' is not a valid endpoint name: use letters, digits, - and _, and put the path in 'route'"
            );
        }
    }

    /// <summary>Returns the conditions under which the service's defaults for its endpoints have an effect.</summary>
    public static IEnumerable<OptionCondition> ConditionsOf(ServiceOptions options)
    {
        EndpointOptions[] endpoints = [.. options.Endpoints.Select(one => one.Value)];
        return endpoints.Length == 0
            ? []
            :
            [
                Default(
                    endpoints.Any(one => one.ServiceTime is null),
                    "endpoint",
                    "service-time",
                    "capacity"
                ),
                Default(endpoints.Any(one => one.Errors is null), "endpoint", "errors"),
                Default(
                    CallsOf(options).Any(step => step.Policy is null)
                        || endpoints.Any(one => one.Run is not null),
                    "call",
                    "policy"
                ),
            ];
    }

    /// <summary>Returns whether any call of a service runs through a Polly pipeline.</summary>
    public static bool NeedsPipeline(ServiceOptions options) =>
        options.Endpoints.Count == 0
            ? options.Policy is not null
            : CallsOf(options)
                .Select(step => step.Policy)
                .Append(options.Policy)
                .Any(one => one?.NeedsPipeline == true);

    /// <summary>Returns the steps of all endpoints that call a component.</summary>
    public static IEnumerable<StepOptions> CallsOf(ServiceOptions options) =>
        options.Endpoints.SelectMany(one => CallSite.AllOf(one.Value)).Select(site => site.Step);

    private static OptionCondition Default(bool isUsed, string owner, params string[] keys) =>
        new(isUsed, keys, $"because every {owner} sets its own", $"remove that of one {owner}");

    private static bool IsName(string name) =>
        name.Length > 0 && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_');
}
