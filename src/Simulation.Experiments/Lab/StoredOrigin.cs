using System.Text.Json;
using System.Text.RegularExpressions;
using Simulation.Experiments.Invocation;
using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Experiments.Lab;

/// <summary>The simlab version that stored a result, and the messages that explain how to build it.</summary>
/// <param name="Folder">The folder of a run or matrix.</param>
/// <param name="Version">The version in <c>meta.json</c>, or null if that file is missing.</param>
/// <param name="WrittenAt">The time of storing in ISO 8601, or empty if it is unknown.</param>
/// <param name="Runtime">The version of .NET that stored it, or null if it is unknown.</param>
internal sealed partial record StoredOrigin(string Folder, string? Version, string WrittenAt, string? Runtime)
{
    /// <summary>The option with which a command uses a repeat that differs from the stored run.</summary>
    public const string AllowOption = "--allow-changed";

    /// <summary>Reads the metadata of a run or matrix.</summary>
    public static StoredOrigin Of(string folder)
    {
        // The runs of a matrix share the metadata file two levels above them.
        DirectoryInfo own = new(folder.Length == 0 ? "." : folder);
        DirectoryInfo result = own.Parent is { Name: "runs", Parent: { } above } ? above : own;
        return Read(own) ?? Read(result) ?? new StoredOrigin(folder, null, "", null);

        StoredOrigin? Read(DirectoryInfo place) =>
            StoredJson.Read(Path.Combine(place.FullName, "meta.json"), meta => new StoredOrigin(
                folder,
                meta.TryGetProperty("version", out JsonElement version)
                    ? version.GetString()
                    : "an earlier version that did not record its number",
                meta.TryGetProperty("written_at", out JsonElement time) ? time.GetString() ?? "" : "",
                meta.TryGetProperty("runtime", out JsonElement runtime) ? runtime.GetString() : null
            ));
    }

    /// <summary>Returns sentences that name the stored and the running version.</summary>
    public string Describe() =>
        Version == SimlabExecutable.BuildId
            ? $"The same simlab version, {Version}, stored the run. If it was simulated, its files, "
                + "extensions or applications have changed."
            : $"Stored by simlab: {Version ?? "unknown version"}. This simlab: {SimlabExecutable.BuildId}.";

    /// <summary>Returns the warning for a command that uses a different run.</summary>
    public string Warning(string difference) =>
        $"warning: this is not the run that was stored: {difference}. {Describe()}";

    /// <summary>Returns the error for a command that would otherwise use a different run.</summary>
    /// <param name="difference">How the repeat differs.</param>
    /// <param name="commands">The arguments to run the stored version with, or null for those of this command.</param>
    public CommandFailure Refusal(string difference, IEnumerable<string>? commands = null) =>
        new(
            ExitCode.Unknown,
            $"cannot recreate the run in {Folder}: {difference}. {Describe()}{BuildAdvice(commands)}"
                + (commands is null ? $"\nTo use the new run instead, add {AllowOption}." : "")
        );

    /// <summary>
    /// Returns the lines that build and use the stored version, or nothing if its commit cannot be found.
    /// </summary>
    public string BuildAdvice(IEnumerable<string>? commands = null)
    {
        (string Name, string Commit, string Which)? source =
            CommitRegex().Match(Version ?? "") is { Success: true, Value: var commit }
                ? (commit[..8], commit, "the version that stored it")
            : TimeRegex().IsMatch(WrittenAt)
                ? (
                    WrittenAt[..10],
                    $"$(git rev-list -1 --before={WrittenAt} HEAD)",
                    "the last version before it was stored"
                )
            : null;
        if (source is not var (name, revision, which))
        {
            return "";
        }

        // Most runs also repeat on a later .NET, but those of applications do not.
        string install =
            System.Version.TryParse(Runtime, out Version? stored) && stored.Major != Environment.Version.Major
                ? $"\nIt ran on .NET {stored.Major}. Install that runtime if the run differs without it."
                : "";
        string folder = $"../simlab-{name}";
        string program = $"{folder}/bin/simlab";
        return $"{install}\nTo build {which}, run this in a clone of simlab:\n"
            + $"  git worktree add --detach {folder} {revision}\n"
            + $"  dotnet build {folder}/src/Simulation.Cli -c Release -p:RollForward=Major -o {folder}/bin\n"
            + (
                commands is null
                    ? $"Then repeat this command with {program}."
                    : "Then add the files with it:"
                        + string.Concat(commands.Select(words => $"\n  {program} {words}"))
            );
    }

    [GeneratedRegex(@"(?<=\+)[0-9a-f]{8,64}\b")]
    private static partial Regex CommitRegex();

    [GeneratedRegex(@"^[0-9-]{10}T[0-9:]{8}Z\z")]
    private static partial Regex TimeRegex();
}
