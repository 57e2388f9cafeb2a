using System.Globalization;
using System.Runtime.CompilerServices;
using Simulation.Components;

namespace Simulation.Services.Options;

/// <summary>A step that calls a component, with what follows from the groups around it.</summary>
/// <param name="Path">The keys and list indexes that lead from the endpoint to the step.</param>
/// <param name="IsCertain">
/// Whether every request that no cache answers makes the call exactly once, and fails if it fails.
/// </param>
/// <param name="MeanCount">The mean number of calls per request, excluding retries.</param>
internal sealed record CallSite(StepOptions Step, string[] Path, bool IsCertain, double MeanCount)
{
    private static readonly ConditionalWeakTable<ServiceOptions, EndpointOutline[]> Outlines = [];

    /// <summary>Returns the calls of an endpoint, in the order of the file.</summary>
    public static IEnumerable<CallSite> AllOf(EndpointOptions endpoint) =>
        new CallSite(new StepOptions { Steps = endpoint.Steps }, [], IsCertain: true, MeanCount: 1).Leaves();

    /// <summary>Returns the step that carries the client's operation, or null if there is none.</summary>
    public static StepOptions? ForwardingStepOf(EndpointOptions endpoint)
    {
        StepOptions[] certain = [.. AllOf(endpoint).Where(site => site.IsCertain).Select(site => site.Step)];
        return Array.Find(certain, step => step.Forward == true)
            ?? Array.FindLast(certain, step => step is { Forward: null, Write: false });
    }

    /// <summary>Returns the endpoints of a service in the form that the scenario loader checks.</summary>
    public static IReadOnlyList<EndpointOutline> OutlinesOf(ServiceOptions service) =>
        service.Endpoints.Count == 0
            ? []
            : Outlines.GetValue(service, static options =>
                [.. options.Endpoints.Select(one => OutlineOf(one.Key, one.Value))]
            );

    private static EndpointOutline OutlineOf(string name, EndpointOptions endpoint)
    {
        StepOptions? forwarding = ForwardingStepOf(endpoint);
        IEnumerable<EndpointCall> calls =
            from site in AllOf(endpoint)
            select new EndpointCall(site.Step.Call!, site.Step.Endpoint, ["endpoints", name, .. site.Path])
            {
                IsForwarded = ReferenceEquals(site.Step, forwarding),
                IsOwnWrite = site.Step.Write,
                FailsFast = site.Step.FailFast == true,
                MeanCount = site.MeanCount,
                CalledOnMiss = [.. site.NestedLeaves().Select(nested => nested.Step.Call!)],
                HasHitRatio = site.Step.HitRatio is not null,
                Reads = site.Step.Reads,
                Writes = site.Step.Writes,
            };
        IEnumerable<EndpointCall> scripted = endpoint.ScriptCalls.Select(call =>
            call with
            {
                Path = ["endpoints", name],
            }
        );
        return new EndpointOutline(name, endpoint.Route, [.. calls, .. scripted]) { Function = endpoint.Run };
    }

    private IEnumerable<CallSite> Leaves() =>
        Step.Call is null ? NestedLeaves()
        : Step.OnMiss.Count == 0 ? [this]
        : NestedLeaves().Prepend(this with { IsCertain = false });

    private IEnumerable<CallSite> NestedLeaves() =>
        Step.Group.Steps.SelectMany((step, index) => Nested(step, index).Leaves());

    private CallSite Nested(StepOptions step, int index) =>
        new(
            step,
            [.. Path, Step.Group.Key, index.ToString(CultureInfo.InvariantCulture)],
            IsCertain
                && Step.HitRatio is null
                && step is { Probability: null, Repeat: null, Optional: false, Async: false },
            MeanCount
                * (1 - (Step.HitRatio?.Value ?? 0))
                * (step.Probability?.Value ?? 1)
                * (step.Repeat?.Mean ?? 1)
        );
}
