using System.Net;
using System.Text;
using Simulation.Server.Lab;
using Simulation.Server.Runs;
using Simulation.Tests.Server;

namespace Simulation.Tests.Cli;

/// <summary>Damages each file of a result in several ways, and runs every reader on it.</summary>
[Landing]
public sealed class DamagedResultTests : IDisposable
{
    /// <summary>Each command, with the files whose damage it must report.</summary>
    private static readonly (string Line, string Files)[] Commands =
    [
        ("list runs --out ROOT", "result.json"),
        ("report RUN", "summary.md"),
        ("report RUN --format json", "result.json"),
        ("report RUN --format junit", "junit.xml"),
        ("report RUN --format csv", "metrics.csv"),
        ("report RUN --format html", "report.html"),
        ("compare RUN RUN", "result.json"),
        ("check RUN --model linearizable", "result.json storage.json history.jsonl"),
        ("export RUN --to jepsen --file -", "result.json storage.json history.jsonl"),
        ("export RUN --to otlp --file -", "result.json history.jsonl"),
        ("export RUN --to history --file -", "history.jsonl"),
        ("export RUN --to shiviz --file -", "events.jsonl.gz"),
        ("export RUN --to csv --file -", "metrics.csv"),
        ("export RUN --to openmetrics --file -", "openmetrics.txt"),
        (
            "replay RUN --at 1s",
            "result.json meta.json events.jsonl.gz nodes-at-failure.json scenario.resolved.yaml"
        ),
        ("fill RUN", "result.json storage.json history.jsonl events.jsonl.gz"),
    ];

    private readonly StoredProject _project = new("f0f00816");

    public void Dispose() => _project.Dispose();

    [SlowFact]
    public void Every_command_names_a_damaged_file_and_leaves_the_result_untouched()
    {
        string root = _project.Site.PathOf("results");
        StoredProject.Expect(1, "run", _project.Site.PathOf("stale.yaml"), "--store", "lean", "--out", root);
        string run = _project.RunIn("stale");
        List<string> wrong = [];
        foreach (
            string path in Directory
                .GetFiles(run)
                .DistinctBy(path => Path.GetExtension(path) == ".svg" ? "" : path, StringComparer.Ordinal)
        )
        {
            string file = Path.GetFileName(path);
            foreach (string damage in Damage(path))
            {
                List<(string, string)> before = _project.Snapshot(run);
                foreach ((string line, string files) in Commands)
                {
                    (int exit, string output, string error) = InProcessCli.Run(
                        "",
                        [
                            .. line.Split(' ')
                                .Select(word =>
                                    word == "RUN" ? run
                                    : word == "ROOT" ? root
                                    : word
                                ),
                        ]
                    );
                    string message = line.StartsWith("list", StringComparison.Ordinal) ? output : error;
                    if (
                        exit == 70
                        || (
                            files.Split(' ').Contains(file, StringComparer.Ordinal)
                            && !message.Contains(file, StringComparison.Ordinal)
                        )
                    )
                    {
                        wrong.Add($"{damage} {file}: '{line}' exits with {exit}: {error}");
                    }
                }

                Assert.Equal(before, _project.Snapshot(run));
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    [SlowTheory]
    [InlineData("full", "events.jsonl.gz", "replay")]
    [InlineData("lean", "events-of-scenes.jsonl.gz", "replay")]
    [InlineData("full", "history.jsonl", "check --model linearizable")]
    [InlineData("full", "history.jsonl", "export --to history --file -")]
    [InlineData("full", "scenario.resolved.yaml", "shrink --jobs 1 --file -")]
    public void Damaged_data_of_a_run_that_no_longer_repeats_is_an_error(
        string store,
        string file,
        string line
    )
    {
        string run = _project.RunIn(store);
        foreach (string damage in Damage(Path.Combine(run, file)))
        {
            (int exit, string output, string error) = InProcessCli.Run("", [.. line.Split(' '), run]);

            Assert.Equal((damage, 65, ""), (damage, exit, output));
            Assert.Contains(file, error, StringComparison.Ordinal);
        }
    }

    [SlowTheory]
    [InlineData("full", "events.jsonl.gz")]
    [InlineData("lean", "events-of-scenes.jsonl.gz")]
    [InlineData("full", "result.json")]
    public async Task The_server_names_a_damaged_file(string store, string file)
    {
        string run = _project.RunIn(store);
        string key = SafeFolder.KeyOf($"{store}/{Path.GetFileName(run)}");
        foreach (string damage in Damage(Path.Combine(run, file)))
        {
            await using ServedFolder folder = await ServedFolder.WithAsync();
            await folder.ServeAsync(new ServerOptions { Root = _project.Site.PathOf("results") });

            Assert.Contains(
                file,
                await folder.TextAsync($"runs/{key}/trace?way=last"),
                StringComparison.Ordinal
            );
            foreach (
                string route in ((string[])["step", "nodes", "zip", "report", "trace?way=onward"])
                    .Select(one => $"runs/{key}/{one}")
                    .Concat(["", $"compare?run={key}"])
            )
            {
                using HttpResponseMessage response = await folder.Client.GetAsync(
                    route,
                    TestContext.Current.CancellationToken
                );
                Assert.True(response.StatusCode < HttpStatusCode.InternalServerError, $"{damage}: {route}");
            }
        }
    }

    /// <summary>Applies one kind of damage for each name that it returns, and then restores the file.</summary>
    private static IEnumerable<string> Damage(string path)
    {
        byte[] whole = File.ReadAllBytes(path);
        int half = whole.Length / 2;
        List<(string, byte[])> kinds =
        [
            ("empty", []),
            ("truncated", whole.AsSpan(0, half).TrimEnd((byte)'\n').ToArray()),
            ("garbage", [0xff, 0, 1, 0xfe, 7, 8, 10]),
            ("other JSON", [.. "[1]\n"u8]),
        ];
        if (Path.GetFileName(path) == "result.json")
        {
            kinds.Add(
                (
                    "newer",
                    Encoding.UTF8.GetBytes(
                        File.ReadAllText(path)
                            .Replace("simlab-report-1", "simlab-report-2", StringComparison.Ordinal)
                    )
                )
            );
        }

        foreach ((string name, byte[] content) in kinds)
        {
            File.WriteAllBytes(path, content);
            yield return name;
        }

        File.WriteAllBytes(path, whole);
    }
}
