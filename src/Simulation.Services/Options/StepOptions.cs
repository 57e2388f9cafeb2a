using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Services.Policies;

namespace Simulation.Services.Options;

/// <summary>Options for a step of an endpoint, which is a call or a group of steps.</summary>
internal sealed record StepOptions : IValidatedOptions
{
    [Option(
        "The component to call. A step has exactly one of 'call', 'steps', 'parallel' and 'one-of'.",
        Names = NameKind.Component
    )]
    public string? Call { get; init; }

    [Option("The endpoint of the called service.", Default = "its first endpoint")]
    public string? Endpoint { get; init; }

    [Option("A group of steps that run in order.")]
    public IReadOnlyList<StepOptions> Steps { get; init; } = [];

    [Option("A group of steps that start together. The group ends when all have ended.")]
    public IReadOnlyList<StepOptions> Parallel { get; init; } = [];

    [Option(
        "A group of alternatives, each with a 'probability'. At most one runs. If the probabilities total less "
            + "than 100%, the remaining requests run none."
    )]
    public IReadOnlyList<StepOptions> OneOf { get; init; } = [];

    [Option(
        "The steps that run, in order, only if the called cache misses or fails. With a component of kind cache, "
            + "they must call its store, whose reply then fills the cache. A forwarded write runs them and then "
            + "deletes the entry."
    )]
    public IReadOnlyList<StepOptions> OnMiss { get; init; } = [];

    [Option(
        "Whether the request waits for the fill after a miss and for the delete after a write, as code that awaits "
            + "its SET and DEL does. Each has the lookup's policy and timeout, and its failure is ignored. Requires "
            + "'on-miss' and a component of kind cache."
    )]
    [Decision]
    public bool AwaitFill
    {
        get => WrittenAwaitFill ?? false;
        init => WrittenAwaitFill = value;
    }

    [Option(
        "The percentage of successful calls that skip 'on-miss', if the called component is not of kind cache.",
        Max = "100%"
    )]
    public Ratio? HitRatio { get; init; }

    [Option(
        "The pool from which the step takes one connection and holds it until it ends, as a transaction does. Its "
            + "calls to that component use this connection.",
        Names = NameKind.Component
    )]
    public string? Hold { get; init; }

    [Option(
        "The percentage of requests that run the step. The steps of a group run together or not at all.",
        Max = "100%",
        Default = "100%"
    )]
    public Ratio? Probability { get; init; }

    [Option(
        "The number of times that the step runs, such as 3 or {histogram: {1: 80%, 5: 20%}}. Each read is of the "
            + "request's one key.",
        Default = "once"
    )]
    public RepeatOptions? Repeat { get; init; }

    [Option("The maximum number of repetitions in flight. Requires 'repeat'.", Min = "1", Max = "1000")]
    public int Concurrency { get; init; } = 1;

    [Option(
        "Whether a retried request draws the step's 'probability', 'repeat' and 'one-of' again. If false, every "
            + "attempt takes the same path, as with a cache miss."
    )]
    public bool Redraw { get; init; }

    [Option(
        "The wait before each repetition, such as the network time of a call. It adds to the link's latency "
            + "and does not count against the call's timeout."
    )]
    public Distribution? Delay { get; init; }

    [Option("Whether the request continues if the step fails. The request still waits for the step.")]
    public bool Optional { get; init; }

    [Option(
        "Whether the request continues without waiting for the step. The step then holds no worker, has no "
            + "deadline and cannot fail the request."
    )]
    public bool Async { get; init; }

    [Option(
        "The call's resilience policy, which replaces the service's. Its 'timeout' replaces 'call-timeout'.",
        Default = "the service's 'policy'"
    )]
    public PolicyOptions? Policy { get; init; }

    [Option(
        "Whether the call carries the client's read or write to a store, and provides the response. All other "
            + "calls only read, unless they have 'write'.",
        Default = "true for the last required call that every request makes once"
    )]
    public bool? Forward { get; init; }

    [Option(
        "Whether the call inserts a separate record into the store, or publishes its own message, even if the "
            + "client only reads. If the store loses it, the client's request counts as a lost write. If "
            + "the request succeeds and the record is never stored, it counts as a missed write."
    )]
    public bool Write { get; init; }

    [Option(
        "The time that the called store needs for this operation, in addition to its protocol. It counts against "
            + "the call's timeout, and the call keeps its connection."
    )]
    public Distribution? StoreTime { get; init; }

    [Option("The percentage of attempts that fail although the called store has served them.", Max = "100%")]
    public Ratio? StoreErrors { get; init; }

    [Option(
        "Whether a call to a store or cache fails once every replica has refused or redirected it, as with "
            + "libpq. If false, it waits for a new primary until its timeout.",
        Default = "true with 'on-miss', and otherwise false"
    )]
    public bool? FailFast { get; init; }

    [Option(
        "The consistency of the call's reads, such as {from: replica}. It replaces the workload's 'reads'."
    )]
    public ReadOptions Reads { get; init; } = new();

    [Option(
        "The consistency of the call's write, such as {ack: majority}. It replaces the workload's 'writes'."
    )]
    public WriteOptions Writes { get; init; } = new();

    /// <summary>The <c>await-fill</c> that the scenario sets, or null.</summary>
    internal bool? WrittenAwaitFill { get; private init; }

    /// <summary>The key and steps of the group, or of <c>on-miss</c>. Other calls have no steps.</summary>
    internal (string Key, IReadOnlyList<StepOptions> Steps) Group =>
        Parallel is not [] ? ("parallel", Parallel)
        : OneOf.Count > 0 ? ("one-of", OneOf)
        : OnMiss.Count > 0 ? ("on-miss", OnMiss)
        : ("steps", Steps);

    /// <summary>The number of nested levels, which is 1 for a call.</summary>
    internal int Depth => 1 + Group.Steps.Select(step => step.Depth).DefaultIfEmpty().Max();

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate() => ValidateForm().Concat(ValidateFlow());

    private IEnumerable<(string Key, string Message)> ValidateForm()
    {
        bool[] forms = [Call is not null, Steps.Count > 0, Parallel is not [], OneOf.Count > 0];
        if (forms.Count(isSet => isSet) != 1)
        {
            yield return (
                "call",
                "a step needs exactly one of 'call', 'steps', 'parallel' and 'one-of', and a group cannot be empty"
            );
        }
        else if (Call is null && CallKeys().FirstOrDefault(one => one.IsSet).Key is { } key)
        {
            yield return (key, $"'{key}' requires 'call': move it to the calls of the group");
        }

        if (HitRatio is not null && OnMiss.Count == 0)
        {
            yield return ("hit-ratio", "'hit-ratio' requires 'on-miss'");
        }

        if (AwaitFill && (OnMiss.Count == 0 || HitRatio is not null))
        {
            yield return (
                "await-fill",
                "'await-fill' requires 'on-miss' and a component of kind cache, which has no 'hit-ratio'"
            );
        }

        if (Forward is not null && OnMiss.Count > 0)
        {
            yield return ("forward", "a cache lookup cannot have 'forward': set it on a step in 'on-miss'");
        }

        if (Write && (Forward is not null || OnMiss.Count > 0 || Reads.IsSet))
        {
            yield return ("write", "a call with 'write' cannot have 'forward', 'reads' or 'on-miss'");
        }

        if (Reads.IsSet && OnMiss.Count > 0 && HitRatio is null)
        {
            yield return ("reads", "a cache lookup cannot have 'reads': set it on a step in 'on-miss'");
        }
    }

    private IEnumerable<(string Key, string Message)> ValidateFlow()
    {
        if (Concurrency > 1 && Repeat is null)
        {
            yield return ("concurrency", "'concurrency' requires 'repeat'");
        }

        if (Redraw && Probability is null && Repeat is not { Histogram.Count: > 0 } && OneOf.Count == 0)
        {
            yield return ("redraw", "'redraw' requires 'probability', 'one-of' or a histogram in 'repeat'");
        }

        if (Optional && Async)
        {
            yield return ("optional", "'optional' has no effect with 'async', which never fails the request");
        }

        if (OneOf.Any(step => step.Probability is null))
        {
            yield return ("one-of", "each alternative of 'one-of' needs a 'probability'");
        }
        else if (OneOf.Sum(step => (long)step.Probability!.Value.Millionths) > Ratio.One.Millionths)
        {
            yield return ("one-of", "the probabilities in 'one-of' total more than 100%");
        }

        if (OneOf.Any(step => step is { Redraw: true, OneOf: [], Repeat: not { Histogram.Count: > 0 } }))
        {
            yield return (
                "one-of",
                "to choose an alternative again, set 'redraw' on the 'one-of' step itself"
            );
        }
    }

    private (string Key, bool IsSet)[] CallKeys() =>
        [
            ("endpoint", Endpoint is not null),
            ("policy", Policy is not null),
            ("forward", Forward is not null),
            ("write", Write),
            ("store-time", StoreTime is not null),
            ("store-errors", StoreErrors is not null),
            ("fail-fast", FailFast is not null),
            ("reads", Reads.IsSet),
            ("writes", Writes.IsSet),
            ("on-miss", OnMiss.Count > 0),
        ];
}
