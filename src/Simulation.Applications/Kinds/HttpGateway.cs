using System.Runtime.InteropServices;
using System.Text;
using Simulation.Applications.Processes;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Language.Format;
using Simulation.Scenarios.Running;

namespace Simulation.Applications.Kinds;

/// <summary>
/// A process beside an application that turns the operations of workloads into HTTP requests to it. The gateway runs
/// as application code, so its sockets and timers are simulated.
/// </summary>
internal sealed class HttpGateway : IDisposable
{
    /// <summary>The markup with which Blazor ends a streamed page that has failed after sending status 200.</summary>
    private const string StreamedError = "<blazor-ssr><template type=\"error\">";

    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(100);

    private readonly DotnetComponent _component;
    private readonly Instance _instance;
    private readonly HashSet<object> _seenRequests = new(ReferenceEqualityComparer.Instance);
    private HttpClient? _client;
    private PosixSignalRegistration? _sigterm;

    private HttpGateway(DotnetComponent component, Instance instance) =>
        (_component, _instance) = (component, instance);

    /// <summary>Deploys the gateway for an instance, on the same node.</summary>
    public static ProcessRef Deploy(DotnetComponent component, Instance instance) =>
        component.World.Deploy(instance.Node, $"{component.Name}.http@{instance.Node.Name}", () =>
        {
            var gateway = new HttpGateway(component, instance);
            return component.Run.Host.CreateProcess(
                ApplicationOptions.ForDelegate(gateway.IgnoreSigterm) with
                {
#pragma warning disable MA0147 // An exception must end the process, which only async void does.
                    OnMessage = gateway.OnMessage,
#pragma warning restore MA0147
                }
            );
        });

    /// <inheritdoc/>
    public void Dispose()
    {
        _client?.Dispose();
        _sigterm?.Dispose();
    }

    /// <summary>Keeps the gateway running while its node drains, so that requests reach the application.</summary>
    private Task IgnoreSigterm()
    {
        _sigterm = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal => signal.Cancel = true);
        return Task.CompletedTask;
    }

    // An exception in an async void method ends the process, which the run then reports.
    private async void OnMessage(ApplicationProcess self, ProcessRef source, object message)
    {
        if (message is InvariantProbe probe)
        {
            await Check(self, probe);
        }
        else if (message is KvRequest request && !IsNetworkDuplicate(self, request))
        {
            _instance.HasReceivedRequest = true;
            self.SendMessage(source, await Execute(request));
        }
    }

    /// <summary>Returns whether the network has delivered a request twice, which TCP would conceal.</summary>
    private bool IsNetworkDuplicate(ApplicationProcess self, KvRequest request) =>
        self.Ref.LastDuplicatedAt is not null && !_seenRequests.Add(request);

    private async Task Check(ApplicationProcess self, InvariantProbe probe)
    {
        InvariantMonitor invariant = _component.Invariants.First(one => one.Name == probe.Invariant);
        Response response = await Send(
            new("GET", invariant.Options.Get!, Body: null) { Headers = invariant.Options.Headers },
            DefaultTimeout
        );
        self.RunOnSimulationThread(() =>
        {
            if (response.Status is >= 200 and < 300)
            {
                invariant.OnResponse(probe, _component.World.Loop.Now, self.Node.Name, response.Body);
            }
            else
            {
                invariant.OnError(self.Node.Name, response.Error);
            }
        });
    }

    private async Task<KvReply> Execute(KvRequest request)
    {
        if (_component.Options.RequestFor(request.Function, request.Endpoint?.Name) is not { } template)
        {
            return KvReply.To(request, KvStatus.Refused, "the application has no request for this operation");
        }

        bool isScripted = request.Endpoint is { IsFromScript: true };
        var filler = new RequestFiller(request.Key, request.Argument, request.Expected, $"{request.Identity}")
        {
            Argument = isScripted ? ScriptedHttp.ArgumentOf(request.Argument) : null,
        };
        FilledRequest filled = filler.Fill(template);
        if (isScripted && filler.Missing is { } missing)
        {
            string error = $"the script's argument has no field for {missing}";
            _component.RequestErrors.TryAdd(template, error);
            return KvReply.To(request, KvStatus.Refused, error);
        }

        Response response = await Send(filled, request.TimeLeft?.ToTimeSpan() ?? DefaultTimeout);
        bool isPage = _component.Options.Endpoints.Count > 0;
        response = isPage ? CheckPage(template, response) : response;
        bool isRead = !isPage && KvFunctions.IsRead(request.Function);
        return response.Status switch
        {
            Response.NotSent => KvReply.Unreachable(request).For(request) with { Reason = response.Error },
            var status when isPage && template.IsSuccess(status) => KvReply.To(request, KvStatus.Done) with
            {
                Result = isScripted ? ScriptedHttp.ResultOf(response.Message!, response.Body) : default,
            },
            var status when template.IsSuccess(status) => Success(request, template, response.Body),
            var status when template.Mismatch.Contains(status) => KvReply.To(request, KvStatus.Mismatch),
            var status when isRead && template.IsMissingKey(status) => Success(request, template, "null"),
            var status when template.IsRefusal(status) => KvReply.To(
                request,
                KvStatus.Refused,
                response.Error
            ),
            _ => KvReply.To(request, KvStatus.Unknown, response.Error),
        };
    }

    /// <summary>Turns a streamed error into a failure, and records whether the page has ever worked.</summary>
    private Response CheckPage(RealRequestOptions page, Response response)
    {
        if (response.Body.Contains(StreamedError, StringComparison.Ordinal))
        {
            response = new Response(Response.None, "", "an exception while the page was streamed");
        }

        if (_component.RequestErrors.GetValueOrDefault(page, "") is not null)
        {
            _component.RequestErrors[page] = page.IsSuccess(response.Status) ? null : response.Error;
        }

        return response;
    }

    private static KvReply Success(KvRequest request, RealRequestOptions template, string body)
    {
        KvReply done = KvReply.To(request, KvStatus.Done);
        bool isDequeue = request.Function == KvFunction.Dequeue;
        if (!isDequeue && !KvFunctions.IsRead(request.Function))
        {
            return done;
        }

        return template.ValueIn(body) switch
        {
            null => KvReply.To(request, KvStatus.Unknown, "the response has no number at the 'value' path"),
            { IsNil: true } when isDequeue => KvReply.To(request, KvStatus.Mismatch),
            { } value => done with
            {
                Result = isDequeue ? value : KvFunctions.ReadFrom(value, request.Function),
            },
        };
    }

    private async Task<Response> Send(FilledRequest filled, TimeSpan timeout)
    {
        _client ??= CreateClient();
        using CancellationTokenSource deadline = new(timeout);
        using HttpRequestMessage request = filled.ToMessage(
            $"http://localhost:{_component.Options.ListenPort}"
        );
        try
        {
            using HttpResponseMessage response = await _client.SendAsync(request, deadline.Token);
            byte[] content = await response.Content.ReadAsByteArrayAsync(deadline.Token);
            int status = (int)response.StatusCode;
            return new Response(status, Encoding.UTF8.GetString(content), $"status {status}")
            {
                Message = response,
            };
        }
        catch (HttpRequestException failure)
            when (failure.HttpRequestError == HttpRequestError.ConnectionError)
        {
            return new Response(Response.NotSent, "", "connection refused");
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException)
        {
            return new Response(Response.None, "", "the connection broke");
        }
        catch (OperationCanceledException)
        {
            return new Response(Response.None, "", "no response in time");
        }
    }

    private static HttpClient CreateClient() =>
        new(
            new SocketsHttpHandler
            {
                UseProxy = false,
                AllowAutoRedirect = false,
                UseCookies = false,
                ActivityHeadersPropagator = null,
            }
        )
        {
            Timeout = Timeout.InfiniteTimeSpan,
        };

    /// <summary>An HTTP response, or the reason why there was none.</summary>
    private readonly record struct Response(int Status, string Body, string Error)
    {
        /// <summary>The status of a request that definitely did not reach the application.</summary>
        public const int NotSent = -1;

        /// <summary>The status of a request that may have reached the application.</summary>
        public const int None = 0;

        /// <summary>The received status and headers, or null.</summary>
        public HttpResponseMessage? Message { get; init; }
    }
}
