using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Language.Format;
using Simulation.Scenarios.Running;

namespace Simulation.Real.Adapters;

/// <summary>The adapter for an HTTP service whose requests the scenario defines.</summary>
internal sealed class HttpAdapter(AdapterSettings setting) : Adapter
{
    private const string MarkerPath = "/simlab-allowed";
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan StartRetryDelay = TimeSpan.FromMilliseconds(30);
    private static readonly TimeSpan AdminTimeout = TimeSpan.FromSeconds(10);

    private readonly HttpEndpoint _http = new(setting.Address, Math.Max(1, setting.Connections));

    private RealOptions Options => setting.Options;

    /// <summary>Returns the operations for which the scenario defines a request.</summary>
    public static IReadOnlyList<KvFunction> FunctionsOf(RealOptions options) =>
        [
            .. options.Read is null ? [] : new[] { KvFunction.Read, KvFunction.ReadSet },
            .. options.Write is null
                ? []
                : new[] { KvFunction.Write, KvFunction.AddElement, KvFunction.Enqueue },
            .. options.Cas is null ? [] : new[] { KvFunction.Cas },
            .. options.Take is null ? [] : new[] { KvFunction.Dequeue },
        ];

    /// <inheritdoc/>
    public override async Task Prepare()
    {
        if (setting.MayBeStarting && Options.Nodes[0].Value.Ready is { } ready)
        {
            await AwaitReady(ready);
        }

        await ForEachKey(Options.Prepare, "prepare");
    }

    /// <inheritdoc/>
    public override Task OpenConnections() => Task.CompletedTask;

    /// <inheritdoc/>
    public override async Task<Answer> Execute(Demand demand)
    {
        RealRequestOptions request = RequestOf(demand.Function);
        HttpResult response = await Send(request, demand, (demand.Patience ?? setting.Timeout).ToTimeSpan());
        return response switch
        {
            { Failure: { } failure } => failure,
            _ when request.IsSuccess(response.Status) => ParseSuccess(response, request, demand.Function),
            _ when request.Mismatch.Contains(response.Status) => Answer.Mismatch(demand.Function),
            _ when KvFunctions.IsRead(demand.Function) && request.IsMissingKey(response.Status) =>
                Answer.Succeeded(KvFunctions.ReadFrom(default, demand.Function)),
            _ when request.IsRefusal(response.Status) => Answer.Refused($"status {response.Status}"),
            _ => Answer.Lost($"status {response.Status}"),
        };
    }

    /// <inheritdoc/>
    public override Task<IReadOnlyDictionary<string, Value>> ReadAll() =>
        KeyReader.ReadAll(this, setting, FunctionsOf(Options));

    /// <inheritdoc/>
    public override async Task Remove()
    {
        // The container may have just restarted. A response with any status shows that it is up.
        using CancellationTokenSource deadline = new(StartTimeout);
        while (
            setting.IsContainer
            && !deadline.IsCancellationRequested
            && (await _http.Send("GET", MarkerPath, null, AdminTimeout)).Failure is not null
        )
        {
            await Task.Delay(StartRetryDelay);
        }

        await ForEachKey(Options.Remove, "remove");
    }

    /// <inheritdoc/>
    public override async Task<bool> IsAllowed()
    {
        HttpResult response = await _http.Send("GET", MarkerPath, null, AdminTimeout);
        return response.Failure is { } failure
            ? throw new RealSystemException(
                "at",
                $"HTTP request to {setting.Address} failed: {failure.Error}"
            )
            : response.Status == 200;
    }

    /// <inheritdoc/>
    public override ValueTask DisposeAsync()
    {
        _http.Dispose();
        return default;
    }

    private async Task AwaitReady(string path)
    {
        using CancellationTokenSource deadline = new(StartTimeout);
        while (!(await _http.Send("GET", path, null, AdminTimeout)).IsSuccess)
        {
            if (deadline.IsCancellationRequested)
            {
                throw new RealSystemException(
                    "ready",
                    $"GET {path} did not return a 2xx status within {StartTimeout.TotalSeconds} s"
                );
            }

            await Task.Delay(StartRetryDelay);
        }
    }

    private async Task ForEachKey(RealRequestOptions? request, string key)
    {
        for (int number = 0; number < setting.KeyCount && request is not null; number++)
        {
            HttpResult response = await Send(
                request,
                new Demand(default, $"k{number}", default, default),
                AdminTimeout
            );
            if (!request.IsSuccess(response.Status) && !request.Mismatch.Contains(response.Status))
            {
                string reason = response.Failure?.Error ?? $"status {response.Status}";
                throw new RealSystemException(key, $"the '{key}' request failed: {reason}");
            }
        }
    }

    private RealRequestOptions RequestOf(KvFunction function) =>
        function switch
        {
            KvFunction.Read or KvFunction.ReadSet => Options.Read!,
            KvFunction.Write or KvFunction.AddElement or KvFunction.Enqueue => Options.Write!,
            KvFunction.Cas => Options.Cas!,
            KvFunction.Dequeue => Options.Take!,
            _ => throw new InvariantViolation("the adapter does not support this operation"),
        };

    private Task<HttpResult> Send(RealRequestOptions request, in Demand demand, TimeSpan timeout)
    {
        string identity = $"{setting.Prefix} {demand.Identity ?? $"{request.Line} {demand.Key}"}";
        var filler = new RequestFiller(PrefixedKey(demand.Key), demand.Argument, demand.Expected, identity);
        return _http.Send(filler.Fill(request), timeout);
    }

    /// <summary>Prefixes a key with the run's name if other users may share the service.</summary>
    private string PrefixedKey(string key) => setting.IsStartedBySimlab ? key : $"{setting.Prefix}-{key}";

    private static Answer ParseSuccess(HttpResult response, RealRequestOptions request, KvFunction function)
    {
        if (!KvFunctions.IsRead(function) && function != KvFunction.Dequeue)
        {
            return Answer.Succeeded();
        }

        if (request.ValueIn(response.Body) is not { } value)
        {
            return Answer.Lost("the response has no number at the 'value' path");
        }

        return function == KvFunction.Dequeue && value.IsNil ? Answer.Mismatch(function)
            : function == KvFunction.Dequeue ? Answer.Succeeded(value)
            : Answer.Succeeded(KvFunctions.ReadFrom(value, function));
    }
}
