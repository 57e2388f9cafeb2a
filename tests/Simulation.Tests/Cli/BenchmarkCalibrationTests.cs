using Simulation.Components.Stores;
using Simulation.Reports;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Runs <c>calibrate --from</c> on the unedited output of pgbench 15 and redis-benchmark 7.0.</summary>
public sealed class BenchmarkCalibrationTests
{
    private const string Postgres = "db: {product: patroni}";
    private const string Redis = "db: {product: redis-sentinel}";
    private const string Both = "pgbench-select-only.txt write=pgbench-update.txt";

    /// <summary>The expected costs are cores / rate. Two followers add 20% to a leader's write.</summary>
    [Theory]
    [InlineData(Postgres, Both, 4 / 5886.11, 4 / 2193.80 / 1.2, "")]
    [InlineData("db: {product: patroni, replication: {factor: 2}}", Both, 4 / 5886.11, 4 / 2193.80 / 1.1, "")]
    [InlineData(
        "db: {kind: database, primary: dc, replicas: [dc]}",
        Both,
        4 / 5886.11,
        4 / 2193.80 / 1.1,
        ""
    )]
    [InlineData(
        "db: {product: patroni, cpu: {costs: typical, threads: 2}}",
        Both,
        2 / 5886.11,
        2 / 2193.80 / 1.2,
        ""
    )]
    [InlineData(Postgres, "pgbench-one-client.txt " + Both, 4 / 5886.11, 4 / 2193.80 / 1.2, "")]
    [InlineData(Postgres, "pgbench-select-only.txt", 4 / 5886.11, 4 / 5886.11, "no writes were measured")]
    [InlineData(
        "db: {product: patroni, cpu: {read: 1ms, write: 2ms}}",
        "pgbench-select-only.txt",
        4 / 5886.11,
        0.002,
        "keeps its value"
    )]
    [InlineData(Redis, "redis-benchmark-default.txt", 1 / 12430.08, 1 / 11185.68 / 1.2, "")]
    [InlineData(Redis, "redis-benchmark-csv.csv", 1 / 18264.84, 1 / 15576.32 / 1.2, "clients is unknown")]
    [InlineData(Redis, "redis-benchmark-quiet.txt", 1 / 16750.42, 1 / 11648.22 / 1.2, "clients is unknown")]
    [InlineData(Redis, "redis-benchmark-pipeline.txt", 1 / 137931.03, 1 / 104712.04 / 1.2, "was pipelined")]
    public void Rates_become_cpu_times(
        string component,
        string files,
        double read,
        double write,
        string warning
    )
    {
        (int exit, string output, string error) = Calibrate(component, files);

        Assert.True(exit == 0, error);
        object options = TestScenario.Load(output)[0].Components[0].Options;
        CpuOptions cpu = ((ICpuOptions)options).Cpu!;
        Assert.Equal(read, cpu.Read!.Value.TotalSeconds, read / 1_000);
        Assert.Equal(write, cpu.Write!.Value.TotalSeconds, write / 1_000);
        Assert.Contains(warning, error);
        Assert.Equal(warning is "", error is "");
    }

    [Theory]
    [InlineData(Postgres, "pgbench-update.txt", "update.txt:2:19", "whether this script reads or writes")]
    [InlineData(Postgres, "write=pgbench-select-only.txt", "only.txt:2:19", "only read")]
    [InlineData(Postgres, "pgbench-simple-update.txt", "update.txt:2:19", "several statements")]
    [InlineData(Postgres, "write=pgbench-tpcb.txt", "tpcb.txt:2:19", "several statements")]
    [InlineData(Postgres, "pgbench-tpcb.txt", "tpcb.txt:2:19", "> write.txt")]
    [InlineData(Postgres, "pgbench-two-scripts.txt", "scripts.txt:2:19", "several scripts")]
    [InlineData(Postgres, "pgbench-rate-limited.txt", "limited.txt:13:1", "rate-limited")]
    [InlineData(Postgres, "pgbench-one-client.txt", "client.txt:13:7", "did not saturate")]
    [InlineData(Redis, "redis-benchmark-one-client.txt", "client.txt:", "did not saturate")]
    [InlineData(Redis, "../fingerprints.tsv", "tsv:1:1", "not the output")]
    [InlineData(Postgres, "redis-benchmark-default.txt", ":6:", "measured Redis")]
    [InlineData(Redis, Both, ":6:", "measured PostgreSQL")]
    [InlineData(Postgres, Both + " redis-benchmark-csv.csv", "csv:2:8", "is for Redis")]
    [InlineData(Postgres + ", other: {product: patroni}", Both, ":6:", "--component")]
    [InlineData("db: {product: patroni, service-time: 1ms}", Both, "nothing was written", "service-time")]
    public void Unusable_input_is_refused(string component, string files, string position, string reason)
    {
        (int exit, string output, string error) = Calibrate(component, files);

        Assert.Equal(((int)ExitCode.WrongInput, ""), (exit, output));
        Assert.Contains(position, error);
        Assert.Contains(reason, error);
    }

    [Theory]
    [InlineData("pgbench-select-only.txt", "\n", " \r\n", "5886 reads/s")]
    [InlineData(
        "pgbench-select-only.txt",
        "(without initial connection time)",
        "(including connections establishing)\ntps = 6000.1 (excluding connections establishing)",
        "6000 reads/s"
    )]
    [InlineData("pgbench-select-only.txt", "5886.1", "5886,1", "not a positive number")]
    [InlineData("pgbench-select-only.txt", "tps =", "", "incomplete")]
    [InlineData("pgbench-select-only.txt", "0 (0.000%)", "48 (1.000%)", "transactions failed")]
    [InlineData("pgbench-simple-update.txt", "<builtin: simple update>", "own.sql", "several statements")]
    [InlineData("redis-benchmark-default.txt", "\n", "\r\n", "11186 writes/s")]
    [InlineData("redis-benchmark-default.txt", "11185.68", "1000.00", "rate-limited")]
    [InlineData("redis-benchmark-default.txt", "keep alive: 1", "keep alive: 0", "open connections")]
    [InlineData("redis-benchmark-csv.csv", "\"", "", "15576 writes/s")]
    [InlineData("redis-benchmark-csv.csv", ",", ";", "15576 writes/s")]
    [InlineData("redis-benchmark-csv.csv", "\"15576.32\"", "15576,32", "one value for each column")]
    [InlineData("redis-benchmark-csv.csv", "15576.32", "155763.2", "was pipelined")]
    [InlineData("redis-benchmark-quiet.txt", "ET:", "ADD:", "no redis-benchmark result for GET or SET")]
    public void Changed_output_is_read_or_explained(string file, string from, string to, string expected)
    {
        string path = Path.GetTempFileName();
        File.WriteAllText(path, File.ReadAllText(PathOf(file)).Replace(from, to, StringComparison.Ordinal));

        (_, string output, string error) = Calibrate("db: {kind: kv-store, protocol: primary-backup}", path);
        File.Delete(path);

        Assert.Contains(expected, output + error);
    }

    [Fact]
    public void PostgreSQL_needs_the_cores_of_the_server() =>
        Assert.Contains("no 'cores'", Calibrate(Postgres, Both, region: "nodes: 3").Error);

    [Fact]
    public void The_copy_keeps_the_designs() =>
        Assert.Equal(2, TestScenario.Load(Calibrate(Postgres, Both).Output).Count);

    private static string PathOf(string file) => Repository.PathOf("tests", "data", "benchmark-output", file);

    private static (int Exit, string Output, string Error) Calibrate(
        string components,
        string files,
        string region = "nodes: 3, cores: 4"
    )
    {
        (int exit, string output, string error) = InProcessCli.Run(
            $$$$"""
            duration: 5s
            designs: {short: {}, long: {duration: 9s}}
            topology: {regions: {dc: { {{{{region}}}} }}}
            components: { {{{{components}}}} }
            workload: [{name: users, target: db, rate: 10/s}]
            """,
            [
                "calibrate",
                "-",
                "--file=-",
                .. from file in files.Split(' ')
                let start = file.IndexOf('=', StringComparison.Ordinal) + 1
                select $"--from={file[..start]}{PathOf(file[start..])}",
            ]
        );
        return (
            exit,
            output,
            string.Join(' ', error.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries))
        );
    }
}
