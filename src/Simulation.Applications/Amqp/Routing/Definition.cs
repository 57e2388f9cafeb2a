using Simulation.Applications.Amqp.Wire;

namespace Simulation.Applications.Amqp.Routing;

/// <summary>An exchange or a queue as it was declared.</summary>
internal closed record Definition(
    string Host,
    string Name,
    bool IsDurable,
    bool AutoDeletes,
    FieldTable Arguments
)
{
    /// <summary>The key in the broker's store.</summary>
    public long Id { get; init; }

    /// <summary>Whether the definition survives a restart.</summary>
    public virtual bool IsStored => IsDurable;

    /// <summary>The description in error messages.</summary>
    public abstract string Label { get; }

    /// <summary>The further settings that a repeated declaration must not change.</summary>
    protected abstract IEnumerable<(string Name, object? Value)> OwnSettings { get; }

    private IEnumerable<(string Name, object? Value)> Settings =>
        [
            ("durable", IsDurable ? "true" : "false"),
            ("auto_delete", AutoDeletes ? "true" : "false"),
            .. OwnSettings,
        ];

    /// <summary>Returns whether another definition names the same exchange or queue.</summary>
    public bool IsSameAs(Definition other) => Name == other.Name && GetType() == other.GetType();

    /// <summary>Throws if a repeated declaration differs from this one.</summary>
    public void RequireEquivalent(Definition repeated)
    {
        foreach (((string name, object? current), (_, object? received)) in Settings.Zip(repeated.Settings))
        {
            if (!FieldTable.AreEqual(current, received))
            {
                throw AmqpException.Precondition(
                    $"inequivalent arg '{name}' for {Label}: received {Quote(received)} but current is {Quote(current)}"
                );
            }
        }
    }

    private static string Quote(object? value) => value is null ? "none" : $"'{value}'";
}
