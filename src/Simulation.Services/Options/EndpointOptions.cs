using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;

namespace Simulation.Services.Options;

/// <summary>Options for an entry of a service's <c>endpoints:</c>.</summary>
internal sealed record EndpointOptions : IValidatedOptions, IScriptedOptions
{
    private const int NestingMax = 24;

    [Option(
        "The endpoint's label in the reports of 'simlab survey' and 'simlab capacity', such as GET /product.",
        Default = "the endpoint's name"
    )]
    public string? Route { get; init; }

    [Option(
        "The processing time of one request, excluding calls. It is spent before the first step.",
        Default = "the service's 'service-time'"
    )]
    public Distribution? ServiceTime { get; init; }

    [Option(
        "The percentage of requests that fail with an internal error before the first step.",
        Max = "100%",
        Default = "the service's 'errors'"
    )]
    public Ratio? Errors { get; init; }

    [Option(
        "The function of the 'script' that handles a request, instead of 'steps'. It receives the body and the key.",
        Default = "none"
    )]
    public string? Run { get; init; }

    [Option("The steps of a request, in order. The first required step that fails ends the request.")]
    public IReadOnlyList<StepOptions> Steps { get; init; } = [];

    /// <summary>The calls that the function in <see cref="Run"/> can make.</summary>
    internal IReadOnlyList<EndpointCall> ScriptCalls { get; private set; } = [];

    /// <inheritdoc/>
    void IScriptedOptions.SetScriptCalls(IReadOnlyList<EndpointCall> calls) => ScriptCalls = calls;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Run is not null && Steps.Count > 0)
        {
            yield return ("steps", "set either 'run' or 'steps': make the calls in the function");
        }

        if (Steps.Any(step => step.Depth > NestingMax))
        {
            yield return ("steps", $"steps can be nested at most {NestingMax} deep");
            yield break;
        }

        CallSite[] forwarding = [.. CallSite.AllOf(this).Where(site => site.Step.Forward == true)];
        if (forwarding.Length > 1)
        {
            yield return (
                "steps",
                "only one step can have 'forward: true': to write to two components, forward to a "
                    + "derived-store with 'by: dual-writes' or 'by: outbox'"
            );
        }

        if (Array.Find(forwarding, site => !site.IsCertain) is { } uncertain)
        {
            yield return (
                "steps",
                $"the call to '{uncertain.Step.Call}' has 'forward: true', so every request must make it once and "
                    + "wait for it: remove 'probability', 'repeat', 'one-of', 'optional' and 'async' from the step "
                    + "and its groups"
            );
        }
    }
}
