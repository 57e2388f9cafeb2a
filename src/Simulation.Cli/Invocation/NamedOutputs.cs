using System.CommandLine;
using System.CommandLine.Parsing;
using Simulation.Experiments.Invocation;
using Simulation.Reports;

namespace Simulation.Cli.Invocation;

/// <summary>The files that a command line asks to write. None of them may be an input of the same command.</summary>
internal sealed class NamedOutputs
{
    private static readonly string[] Flags = ["--html", "--file", "--picture", "--out"];

    private readonly (string Flag, string Target)[] _files;

    private NamedOutputs((string, string)[] files) => _files = files;

    /// <summary>The outputs of a command that writes no named file.</summary>
    public static NamedOutputs None { get; } = new([]);

    /// <summary>Returns the outputs, after checking them against the command's arguments and input files.</summary>
    /// <exception cref="CommandFailure">An output would replace an input.</exception>
    public static NamedOutputs Of(ParseResult parsed)
    {
        ILookup<bool, SymbolResult> byOutput = parsed.CommandResult.Children.ToLookup(one =>
            one is OptionResult { Option.Name: var name } && Flags.Contains(name, StringComparer.Ordinal)
        );
        NamedOutputs outputs = new([
            .. from option in byOutput[true].OfType<OptionResult>()
            from path in option.Tokens
            where path.Value != "-" && File.Exists(path.Value)
            select (option.Option.Name, TargetOf(path.Value)),
        ]);
        outputs.CheckInputs(
            byOutput[false]
                .Where(one => one is ArgumentResult or OptionResult { Option.HelpName: "FILE" })
                .SelectMany(one => one.Tokens, (_, token) => token.Value)
        );
        return outputs;
    }

    /// <summary>Checks files that the command reads, such as those that a scenario includes.</summary>
    /// <exception cref="CommandFailure">An output would replace one of them.</exception>
    public void CheckInputs(IEnumerable<string> inputs)
    {
        foreach ((string flag, string target) in _files)
        {
            if (inputs.FirstOrDefault(path => File.Exists(path) && TargetOf(path) == target) is { } input)
            {
                throw new CommandFailure(
                    ExitCode.WrongCommand,
                    $"{flag} would replace {input}, which is an input of this command; choose another file"
                );
            }
        }
    }

    /// <summary>Returns the absolute path without symbolic links.</summary>
    private static string TargetOf(string path)
    {
        FileInfo file = new(path);
        string target = file.LinkTarget is null
            ? file.FullName
            : file.ResolveLinkTarget(returnFinalTarget: true)!.FullName;
        return Path.GetDirectoryName(target) is { } folder
            ? Path.Join(TargetOf(folder), Path.GetFileName(target))
            : target;
    }
}
