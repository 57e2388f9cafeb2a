using Simulation.Applications.Amqp.Wire;

namespace Simulation.Applications.Amqp.Routing;

/// <summary>An exchange, and the rule by which its type matches messages with bindings.</summary>
internal sealed record Exchange(
    string Host,
    string Name,
    string Type,
    bool IsDurable,
    bool AutoDeletes,
    FieldTable Arguments
) : Definition(Host, Name, IsDurable, AutoDeletes, Arguments)
{
    /// <summary>Whether only other exchanges may publish to this one.</summary>
    public bool IsInternal { get; init; }

    /// <summary>The exchange for the messages that match no binding, or null.</summary>
    public string? Alternate => Arguments.Text("alternate-exchange");

    /// <summary>Always true, because the metadata store of RabbitMQ 4.2 also keeps transient exchanges.</summary>
    public override bool IsStored => true;

    public override string Label => $"exchange '{Name}' in vhost '{Host}'";

    protected override IEnumerable<(string Name, object? Value)> OwnSettings =>
        [("type", Type), ("internal", IsInternal), ("alternate-exchange", Alternate)];

    /// <summary>Throws if the type is not one of the four of AMQP.</summary>
    public void Validate()
    {
        if (Type is not ("direct" or "fanout" or "topic" or "headers"))
        {
            throw Type.StartsWith("x-", StringComparison.Ordinal)
                ? new UnsupportedFeatureException($"the exchange type {Type}")
                : AmqpException.Precondition($"unknown exchange type '{Type}'");
        }
    }

    public bool Matches(Binding binding, AmqpMessage message) =>
        Type switch
        {
            "direct" => message.RoutingKeys.Contains(binding.Key),
            "topic" => message.RoutingKeys.Any(key => MatchesTopic(WordsOf(binding.Key), WordsOf(key))),
            "headers" => MatchesHeaders(binding.Arguments, message.Properties.Headers),
            _ => true,
        };

    private static string[] WordsOf(string key) => key.Length == 0 ? [] : key.Split('.');

    private static bool MatchesTopic(string[] pattern, string[] words)
    {
        // Element n is whether the pattern so far matches the first n words.
        bool[] matched = [true, .. new bool[words.Length]];
        foreach (string part in pattern)
        {
            bool[] next = new bool[matched.Length];
            next[0] = matched[0] && part == "#";
            for (int count = 1; count < next.Length; count++)
            {
                next[count] =
                    part == "#"
                        ? matched[count] || next[count - 1]
                        : matched[count - 1] && (part == "*" || part == words[count - 1]);
            }

            matched = next;
        }

        return matched[^1];
    }

    private static bool MatchesHeaders(FieldTable pattern, FieldTable headers)
    {
        string? mode = pattern.Text("x-match");
        IEnumerable<bool> matches =
            from field in pattern
            where
                mode is "all-with-x" or "any-with-x"
                    ? field.Key != "x-match"
                    : !field.Key.StartsWith("x-", StringComparison.Ordinal)
            select field.Value is Scalar { IsVoid: true }
                ? headers.ContainsKey(field.Key)
                : FieldTable.AreEqual(field.Value, headers.Find(field.Key));
        return mode is "any" or "any-with-x" ? matches.Contains(true) : !matches.Contains(false);
    }
}

/// <summary>A route from an exchange to a queue or to another exchange.</summary>
/// <param name="Id">The key in the broker's store.</param>
internal sealed record Binding(long Id, Exchange Source, Definition Target, string Key, FieldTable Arguments)
{
    /// <summary>Returns whether another binding of the same exchange describes the same route.</summary>
    public bool IsSameAs(Binding other) =>
        Target.IsSameAs(other.Target) && Key == other.Key && FieldTable.AreEqual(Arguments, other.Arguments);
}
