using Simulation.Histories;

namespace Simulation.Results.Running;

/// <summary>The verdict on whether a history satisfies a consistency model.</summary>
/// <param name="Workload">The workload whose history was checked.</param>
/// <param name="Model">The model's canonical name.</param>
/// <param name="Judgement">The verdict.</param>
/// <param name="Anomaly">The name of the anomaly, or empty unless the check failed.</param>
/// <param name="Because">An explanation with the clients, keys, values and times involved.</param>
/// <param name="Operations">A minimal set of operations that shows the anomaly, or empty unless the check
/// failed.</param>
public sealed record ModelOutcome(
    string Workload,
    string Model,
    Judgement Judgement,
    string Anomaly,
    string Because,
    IReadOnlyList<Operation> Operations
)
{
    /// <summary>The verdict in the form of an expectation without a source position.</summary>
    internal ExpectationOutcome Check { get; init; } =
        new($"history({Workload}) is {Model}", "", 0, IsWarning: false, Judgement, Anomaly, Because, At: null)
        {
            Claim = new()
            {
                Kind = ClaimKind.History,
                Workload = Workload,
                Model = Model,
            },
        };

    /// <summary>The verdict.</summary>
    public Judgement Judgement
    {
        get => Check.Judgement;
        init => Check = Check with { Judgement = value };
    }

    /// <summary>The name of the anomaly, or empty unless the check failed.</summary>
    public string Anomaly
    {
        get => Check.Was;
        init => Check = Check with { Was = value };
    }

    /// <summary>An explanation with the clients, keys, values and times involved.</summary>
    public string Because
    {
        get => Check.Because;
        init => Check = Check with { Because = value };
    }

    /// <summary>Whether a failure is only reported and does not affect the run's verdict.</summary>
    public bool IsWarning
    {
        get => Check.IsWarning;
        init => Check = Check with { IsWarning = value };
    }

    /// <summary>Whether only the clients' reads can violate the model, as opposed to the final state.</summary>
    internal bool RestsOnRequests { get; init; }

    /// <summary>Whether the model held, but the search for a wrong mismatch of a cas was undecided.</summary>
    internal bool HasUncheckedMismatches { get; init; }

    /// <summary>The number of reads of written keys, or null if the model does not rest on reads.</summary>
    internal int? Reads { get; init; }

    /// <summary>The findings of the write audit that <see cref="Because"/> includes.</summary>
    internal IReadOnlyList<WriteExplanation> WriteAnomalies { get; init; } = [];

    /// <summary>The key of all operations of the anomaly, or null if there is no single one.</summary>
    internal string? Key =>
        Operations.Select(one => one.Key).Distinct(StringComparer.Ordinal).ToList() is [var only]
            ? only
            : null;
}
