using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Language.Format;
using Simulation.Reports.Files;

namespace Simulation.Cli.Commands;

/// <summary>The options that choose which files a run stores.</summary>
internal sealed class StorageOptions
{
    public StorageOptions()
    {
        Store.AcceptOnly("full", "lean");
        Events.AcceptOnly("all", "scenes", "none");
    }

    public Option<string> Store { get; } =
        new("--store")
        {
            Description =
                "Store the whole history and every event (full), or limit their size "
                + "(lean). Default: the scenario's report.store, or else the whole history and 4 MB of events.",
            HelpName = "full|lean",
        };

    public Option<string> Events { get; } =
        new("--events")
        {
            Description =
                "The trace events to write: all, only those in the diagrams (scenes), or none. Default: all "
                + "with --store full. Other results keep the first events, and the scenes unless a long run would "
                + "have to be repeated.",
            HelpName = "all|scenes|none",
        };

    /// <summary>Returns the values that the user specified.</summary>
    public StorageChoice Read(ParseResult parsed) =>
        new(Parse<ResultStorage>(parsed.GetValue(Store)), Parse<EventsKept>(parsed.GetValue(Events)));

    /// <summary>Returns the arguments that give another process the same values.</summary>
    public IEnumerable<string> ToArguments(ParseResult parsed) =>
        from option in (Option<string>[])[Store, Events]
        where parsed.GetValue(option) is not null
        select $"{option.Name}={parsed.GetValue(option)}";

    private static T? Parse<T>(string? value)
        where T : struct, Enum => value is null ? null : Enum.Parse<T>(value, ignoreCase: true);
}
