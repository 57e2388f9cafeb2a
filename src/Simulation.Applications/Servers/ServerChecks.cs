using Simulation.Applications.Servers.Native;
using Simulation.Kernel.Actors;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Runtime;
using Simulation.Scenarios.Loading;

namespace Simulation.Applications.Servers;

/// <summary>Starts real servers before a run, to find the problems that only they can report.</summary>
internal static class ServerChecks
{
    private const int SelfTestRequests = 400;

    /// <summary>The installations and settings with which a server has started in this process.</summary>
    private static readonly HashSet<(FolderImage Data, string Settings)> Passed = [];

    /// <summary>Returns the first problem with a cell's servers, starting with its position, or null.</summary>
    public static string? FindProblem(ScenarioCell cell)
    {
        foreach (PlannedComponent component in cell.Components)
        {
            try
            {
                if (component.Options is ServerOptions options)
                {
                    TryOut(options, cell.Options.StartInstant ?? SimTimeProvider.Epoch.UtcDateTime);
                }
            }
            catch (ServerException failure) when (failure.HasPosition)
            {
                return failure.Key is { } key
                    ? $"{cell.SpanOf(["components", component.Name, key])}: {failure.Message}"
                    : failure.Message;
            }
            catch (Exception failure) when (failure is ServerException or RuntimeSetupException)
            {
                (string[] path, string message) = Explain(failure.Message, (ServerOptions)component.Options);
                return $"{cell.SpanOf(["components", component.Name, .. path])}: {message}";
            }
        }

        return null;
    }

    /// <summary>Tests that each installed server repeats a contended workload.</summary>
    /// <returns>A line for the user about each product, and whether it describes a problem.</returns>
    public static IEnumerable<(string Text, bool IsProblem)> TestInstallation()
    {
        ServerEngine[] engines = [PostgresEngine.Instance, RedisEngine.Instance];
        if (!OperatingSystem.IsLinux())
        {
            return [("real PostgreSQL and Redis servers run only on Linux", false)];
        }

        ServerEngine[] installed =
        [
            .. engines.Where(one => Keeper.Compiler is not null && one.Find(null) is not null),
        ];
        string[] missing =
        [
            .. engines.Where(engine => engine.Find(null) is null).Select(engine => engine.Package),
            .. Keeper.Compiler is null ? ["gcc", "libc6-dev"] : (string[])[],
        ];
        IEnumerable<(string, bool)> lines = installed.Select(Test);
        return missing.Length == 0
            ? lines
            : lines.Append(
                ($"to run real servers, install them with: apt install {string.Join(' ', missing)}", false)
            );
    }

    private static (string Text, bool IsProblem) Test(ServerEngine engine)
    {
        ServerOptions options = engine.Defaults with { Program = engine.Find(null) };
        try
        {
            string version = engine.VersionOf(options.Program!);
            var first = StandaloneServer.RunContention(options, seed: 1, SelfTestRequests);
            return first == StandaloneServer.RunContention(options, seed: 1, SelfTestRequests)
                ? ($"{version} repeats {SelfTestRequests} requests, of which {first.WaitCount} wait", false)
                : (
                    $"{version} at {options.Program} does not repeat its runs. Set 'program' to another build.",
                    true
                );
        }
        catch (Exception failure) when (failure is ServerException or RuntimeSetupException)
        {
            return ($"{engine.Title} cannot run: {failure.Message}", true);
        }
    }

    private static void TryOut(ServerOptions options, DateTime date)
    {
        lock (Passed)
        {
            options.Engine.VersionOf(options.Program!);
            FolderImage data = options.Engine.Template(options, date);
            string settings = options.Program + string.Concat(options.Settings);
            if (!Passed.Contains((data, settings)))
            {
                StandaloneServer.TryOut(options, data, date);
                Passed.Add((data, settings));
            }
        }
    }

    /// <summary>Finds the key that a server's message is about.</summary>
    private static (string[] Path, string Message) Explain(string message, ServerOptions options)
    {
        bool Quotes(string name) =>
            message.Contains($"\"{name}\"", StringComparison.OrdinalIgnoreCase)
            || message.Contains($"'{name} ", StringComparison.OrdinalIgnoreCase);

        if (
            options is PostgresOptions { Locale: not "C" and var locale }
            && (
                message.StartsWith("initdb", StringComparison.Ordinal)
                || message.Contains("-x-icu", StringComparison.Ordinal)
            )
        )
        {
            return (
                ["locale"],
                $"the server has no locale '{locale}'. Write an ICU language tag such as en-US, or a UTF-8 locale "
                    + $"that 'locale -a' lists. {message}"
            );
        }

        if ((options as PostgresOptions)?.Extensions.FirstOrDefault(Quotes) is { } extension)
        {
            return (
                ["extensions"],
                $"{message} To find the package of '{extension}', run: apt search postgresql {extension}"
            );
        }

        return options.Settings.FirstOrDefault(one => Quotes(one.Key) || Quotes(one.Value)).Key is { } setting
            ? (["settings", setting], $"{message} Correct or remove '{setting}'.")
            : (["program"], message);
    }

    /// <summary>Returns the position of the innermost key of a path that the scenario has.</summary>
    private static SourceSpan SpanOf(this ScenarioCell cell, string[] path)
    {
        (YamlNode? node, SourceSpan span) = (cell.Written, SourceSpan.Outside(cell.File));
        foreach (string key in path)
        {
            YamlEntry? entry = (node as YamlMap)?.EntryOf(key);
            (node, span) = (entry?.Value, entry?.Key.Span ?? span);
        }

        return span;
    }
}
