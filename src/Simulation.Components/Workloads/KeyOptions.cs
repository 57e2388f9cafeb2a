using System.ComponentModel;
using Simulation.Kernel.Options;

namespace Simulation.Components.Workloads;

/// <summary>The key space of a workload.</summary>
[DefaultProperty(nameof(Count))]
public sealed record KeyOptions : IValidatedOptions
{
    [Option("The number of keys.", Min = "1", Max = "1000000000")]
    public int Count { get; init; } = 10;

    [Option(
        "The key distribution. One of uniform, zipf(exponent) or hot(keys, share).",
        SuggestedFor = "distribution"
    )]
    public string Pick { get; init; } = "uniform";

    [Option(
        "The start of every key, such as a tenant's name. Workloads with different prefixes share no keys. The "
            + "prefix acme gives acme0, acme1 and so on. A colon follows a final digit, so t1 gives t1:0."
    )]
    public string Prefix { get; init; } = KeySpace.DefaultStem;

    [Option(
        "Whether every key has a value before the run starts, of the workload's 'value' size. Histories show it "
            + "as null, the initial state, and show a read that finds no value as \"missing\". A replica's "
            + "resync copies only the keys that the run writes."
    )]
    public bool Preload { get; init; }

    /// <summary>The names of the keys.</summary>
    internal KeySpace Space => new(Prefix is [.., >= '0' and <= '9'] ? Prefix + ":" : Prefix, Count);

    /// <inheritdoc/>
    IEnumerable<(string Key, string Message)> IValidatedOptions.Validate()
    {
        if (
            Prefix is not [(>= 'a' and <= 'z') or (>= 'A' and <= 'Z'), ..]
            || !Prefix.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_' or ':')
        )
        {
            yield return (
                "prefix",
                "must start with a letter and have only letters, digits, - _ and :, such as acme"
            );
        }
    }
}
