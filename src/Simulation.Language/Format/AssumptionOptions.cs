using Simulation.Kernel.Options;

namespace Simulation.Language.Format;

/// <summary>An entry of <c>assumptions:</c>. It records a value or a limitation that no evidence confirms.</summary>
public sealed record AssumptionOptions : IValidatedOptions
{
    [Option("The id that reports show, such as A1. Entries that belong together share an id.")]
    public required string Id { get; init; }

    [Option("What is assumed, and why it is not known.")]
    public required string Reason { get; init; }

    [Option(
        "The dotted path of the assumed key, such as components.web.workers. A list item is selected by "
            + "its name, its id or its zero-based index.",
        Default = "no single key"
    )]
    public string? Path { get; init; }

    [Option("The assumed value, as reports show it. Required with 'path'.", Default = "none")]
    public string? Value { get; init; }

    [Option(
        "Another plausible value for the key. 'simlab survey' also runs it and shows the range of "
            + "the results. For a 'runs-on', it can be a quoted list, such as \"[n1, n2]\". Requires 'path'.",
        Default = "none"
    )]
    public string? Alternative { get; init; }

    [Option(
        "Whether the alternative makes the results better, worse, or either, depending on the fault. "
            + "The alternatives that leave a store with fewer members get a separate run, which can keep a "
            + "rule from passing but not from failing. Requires 'alternative'."
    )]
    public AlternativeEffect AlternativeIs { get; init; }

    [Option(
        "How 'simlab survey' marks the affected results: lower-bound for an assumed pool size, suspect if "
            + "the model does not match measurements, unknown to hide the numbers, skeleton if only "
            + "the dependencies are known, or fallback if the failure of the component in 'path' causes load that "
            + "is not modelled. With location, the 'runs-on' or 'primary' in 'path' is also tried inside each failed "
            + "place, the 'replicas' in 'path' are also tried without those in it, "
            + "and a region in 'path' never fails. With part-of, the components with the same 'value' also "
            + "fail together under that name. With alias, --fault also selects the component's faults by the name in "
            + "'value'. With unknown-losses, no rule on lost writes or lost work passes. With ephemeral, none "
            + "passes under a fault that stops a process of the component in 'path'. With single-member, "
            + "--fault also selects the crash and hang of the component by ids such as one-down and leader-hung. "
            + "With arbiter, a crash or hang of the component in 'value' also stops the arbiter in 'path' on "
            + "the same nodes."
    )]
    public AssumptionMark Marks { get; init; }

    [Option(
        "The workloads whose results are affected. If empty, those that reach the component in "
            + "'path', or all workloads if the path names no component."
    )]
    public IReadOnlyList<string> Workloads { get; init; } = [];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Id.Length == 0 || !Id.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_'))
        {
            yield return ("id", "the id must consist of letters, digits, dashes and underscores");
        }

        if (Path is not null && Value is null)
        {
            yield return ("path", "'path' requires 'value', the value that is assumed");
        }

        if (
            Marks == AssumptionMark.Location
            && Path?.Split('.')
                is not ([.., "runs-on" or "replicas" or "primary"] or ["topology", "regions", _])
        )
        {
            yield return (
                "marks",
                "'location' requires the path of a 'runs-on', 'replicas', a 'primary-backup.primary' or a region"
            );
        }

        if (Marks == AssumptionMark.PartOf && Path?.Split('.') is not ["components", _])
        {
            yield return ("marks", "'part-of' requires the path of a component, such as components.orders");
        }

        if (Marks == AssumptionMark.Ephemeral && Path?.Split('.') is not ["components", _, ..])
        {
            yield return ("marks", "'ephemeral' requires the path of a component, such as components.orders");
        }

        if (
            Marks == AssumptionMark.Alias
            && Path?.Split('.') is not (["components", _] or ["components", _, "deployments", _])
        )
        {
            yield return ("marks", "'alias' requires the path of a component, such as components.orders");
        }

        if (Marks == AssumptionMark.SingleMember && Path?.Split('.') is not ["components", _, ..])
        {
            yield return (
                "marks",
                "'single-member' requires a path in a component, such as components.db.runs-on"
            );
        }

        if (
            Marks == AssumptionMark.Arbiter
            && Path?.Split('.') is not ["components", _, "primary-backup", "arbiter"]
        )
        {
            yield return ("marks", "'arbiter' requires a path such as components.db.primary-backup.arbiter");
        }

        if (Path is null && Alternative is not null)
        {
            yield return ("alternative", "'alternative' requires 'path', the key that takes this value");
        }

        if (Alternative is null && AlternativeIs != AlternativeEffect.Either)
        {
            yield return ("alternative-is", "'alternative-is' requires 'alternative'");
        }
    }
}

/// <summary>The direction in which the alternative of an assumption changes the results.</summary>
public enum AlternativeEffect
{
    /// <summary>The results may be better or worse, as with a timeout.</summary>
    Either,

    /// <summary>The results are the same or better, as with an optional call.</summary>
    Better,

    /// <summary>The results are the same or worse, as with a smaller pool.</summary>
    Worse,

    /// <summary>A store has fewer members. This is tried in a further run, on top of the worse alternatives.</summary>
    Fewer,
}

/// <summary>The mark on the results that depend on an assumption.</summary>
public enum AssumptionMark
{
    /// <summary>The results are not marked.</summary>
    None,

    /// <summary>The effects of slow and hung components are lower bounds, because a pool size is assumed.</summary>
    LowerBound,

    /// <summary>The results are shown, but the model is known to differ from measurements.</summary>
    Suspect,

    /// <summary>The results are unknown.</summary>
    Unknown,

    /// <summary>Only the dependencies between components are known, and no times or rates.</summary>
    Skeleton,

    /// <summary>The effects of a component's failure are lower bounds, because its fallback is not known.</summary>
    Fallback,

    /// <summary>The location of a component or of its primary is not known.</summary>
    Location,

    /// <summary>The component shares its servers with others, as the topics of one broker do.</summary>
    PartOf,

    /// <summary>The component represents something with another name, which also selects its faults.</summary>
    Alias,

    /// <summary>The component holds data that the model does not have, so its losses are unknown.</summary>
    UnknownLosses,

    /// <summary>The component is taken to have one member, whose failure is also that of its leader.</summary>
    SingleMember,

    /// <summary>Another component is a store's arbiter, as an etcd is Patroni's DCS, so they fail together.</summary>
    Arbiter,

    /// <summary>The component's processes may restart empty, so its losses are unknown once one has stopped.</summary>
    Ephemeral,
}
