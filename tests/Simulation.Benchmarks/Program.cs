using System.Globalization;
using BenchmarkDotNet.Running;
using Simulation.Benchmarks.Caches;
using Simulation.Benchmarks.Campaigns;
using Simulation.Benchmarks.Checkers;
using Simulation.Benchmarks.Growth;
using Simulation.Benchmarks.Judged;
using Simulation.Benchmarks.RequestResponse;
using Simulation.Benchmarks.Search;
using Simulation.Benchmarks.Shrinking;
using Simulation.Benchmarks.Suites;
using Simulation.Kernel.Determinism;
using Simulation.Testing;

if (args is ["request-response", ..])
{
    DeterminismLayer.Install();
    RequestResponseCommand.Run(Option("--nodes", 100), Option("--messages", 10_000_000));
    return;
}

if (args is ["tiny", ..])
{
    DeterminismLayer.Install();
    RequestResponseCommand.RunTiny();
    return;
}

if (args is ["raft", ..])
{
    RaftCommand.Run(Option("--rounds", 5));
    return;
}

if (args is ["services", ..] && args.Contains("--memory"))
{
    ServicesCommand.RunForMemory(Option("--seconds", 600), args.Contains("--polly"));
    return;
}

if (args is ["services", ..])
{
    ServicesCommand.Run(
        Option("--rounds", 3),
        Option("--seconds", 120),
        args.Contains("--polly"),
        args.Contains("--rpc")
    );
    return;
}

if (args is ["pipelines", ..])
{
    PipelinesCommand.Run(Option("--rounds", 2), Option("--days", 7), args.Contains("--cluster"));
    return;
}

if (args is ["service-costs", ..])
{
    ServicesCommand.Compare(Option("--rounds", 9), Option("--seconds", 20));
    return;
}

if (args is ["event-store", ..])
{
    EventCommands.RunCommands(Option("--rounds", 5), Option("--seconds", 20));
    return;
}

if (args is ["sagas", ..])
{
    EventCommands.RunSagas(Option("--rounds", 5), Option("--seconds", 20));
    return;
}

if (args is ["scenario", var scenario, ..])
{
    ScenarioTimer.RunFile(scenario, Option("--rounds", 5));
    return;
}

if (args is ["backlogs", ..])
{
    int only = Array.IndexOf(args, "--only");
    BacklogsCommand.Run(
        only < 0 ? [] : args[only + 1].Split(','),
        Option("--seconds", 200),
        Option("--rounds", 3)
    );
    return;
}

if (args is ["data-tier", ..])
{
    DataTierCommand.Run(Option("--rounds", 3), Option("--seconds", 20));
    return;
}

if (args is ["messages", ..] && args.Contains("--memory"))
{
    MessagesCommand.RunForMemory(Option("--seconds", 600));
    return;
}

if (args is ["messages", ..])
{
    MessagesCommand.Run(Option("--rounds", 5), Option("--seconds", 100));
    return;
}

if (args is ["writes-memory", ..])
{
    WritesCommand.RunForMemory(Option("--seconds", 1800), args.Contains("--outbox"));
    return;
}

if (args is ["platforms", ..])
{
    PlatformsCommand.Run(Option("--rounds", 2));
    return;
}

if (args is ["checkers", ..])
{
    int row = Array.IndexOf(args, "--row");
    CheckersCommand.Run(row < 0 ? null : args[row + 1], Option("--rounds", 5));
    return;
}

if (args is ["caches", ..])
{
    CachesCommand.Run(Option("--accesses", 5_000_000));
    return;
}

if (args is ["tiny-trials", ..])
{
    TinyTrials.Run();
    return;
}

if (args is ["shrink", ..])
{
    int only = Array.IndexOf(args, "--only");
    ShrinkCommand.Run(only < 0 ? null : args[only + 1], Option("--seconds", 120));
    return;
}

if (args is ["search" or "controls", ..])
{
    string[] List(string flag) => Array.IndexOf(args, flag) is >= 0 and int at ? args[at + 1].Split(',') : [];
    IEnumerable<PlantedBug> bugs = List("--folder")
        .DefaultIfEmpty(Repository.PathOf("scenarios", "negative"))
        .SelectMany(folder => PlantedBug.In(folder, List("--only")));
    SearchLimit limit = new(
        Option("--trials", 100),
        TimeSpan.FromSeconds(Option("--cpu-seconds", int.MaxValue))
    );
    if (args[0] == "search")
    {
        string[] searches = List("--searches") is [_, ..] chosen ? chosen : ["seeds", "guided"];
        string table = SearchCommand.Run(
            bugs,
            [.. searches.Select(name => Enum.Parse<SearchKind>(name, ignoreCase: true))],
            [.. Enumerable.Range(Option("--first-round", 0), Option("--rounds", 5))],
            limit
        );
        if (List("--page") is [var page])
        {
            SearchCommand.UpdatePage(page, args, table);
        }

        return;
    }

    ControlsCommand.Run(
        List("--files") is [_, ..] files
            ? files.Select(path => (Path.GetFileNameWithoutExtension(path), File.ReadAllText(path)))
            : bugs.Where(bug => bug.Control is not null).Select(bug => (bug.Name, bug.Control!)),
        Option("--first-seed", 1),
        limit
    );
    return;
}

if (args is ["campaigns", ..])
{
    await CampaignsCommand.RunAsync(Option("--trials", 10_000), Option("--rounds", 3)).ConfigureAwait(false);
    return;
}

if (args is ["suites", var file, var glob, ..])
{
    Environment.Exit(SuitesCommand.Run(file, glob, Option("--rounds", 3)) > 0 ? 0 : 1);
}

BenchmarkSwitcher.FromAssembly(typeof(Program).Assembly).Run(args);

int Option(string name, int otherwise)
{
    int place = Array.IndexOf(args, name);
    return place < 0 ? otherwise : int.Parse(args[place + 1], CultureInfo.InvariantCulture);
}
