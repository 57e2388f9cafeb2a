using System.IO.Compression;
using System.Xml.Linq;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Reports;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Tests <c>simlab check</c> on realistic history files.</summary>
public sealed class CheckCommandTests : IDisposable
{
    private static readonly string Cases = Repository.PathOf("tests", "data", "histories", "cases");

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-check-").FullName;
    private readonly StringWriter _out = new();
    private readonly StringWriter _error = new();

    public static TheoryData<string, string, int> Small { get; } = ReadCases();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [MemberData(nameof(Small))]
    public void Each_small_case_gets_its_verdict(string file, string options, int exit) =>
        Assert.Equal(exit, Check(Path.Combine(Cases, file), options.Split(' ')));

    [Theory]
    [InlineData("starts-at-zero.edn", "", "If registers start with that value, pass --initial-value 0.")]
    [InlineData(
        "starts-at-zero.edn",
        "--initial-value 1",
        "Counterexamples show the initial value 1 as null"
    )]
    [InlineData("starts-at-zero.edn", "--initial-value 0", null)]
    public void A_violation_that_depends_on_the_initial_value_gets_a_note(
        string file,
        string options,
        string? note
    )
    {
        Check(
            Path.Combine(Cases, file),
            ["--model", "linearizable", .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)]
        );

        string said = string.Join(' ', Lines(_error).Select(line => line.Trim()));
        Assert.Equal(note is null, said.Length == 0);
        Assert.Contains(note ?? "", said, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unwritten_value_after_a_write_gets_no_hint_about_the_initial_value()
    {
        const string History = """
            {:type :invoke, :f :write, :value 1, :process 0}
            {:type :ok, :f :write, :value 1, :process 0}
            {:type :invoke, :f :read, :value nil, :process 0}
            {:type :ok, :f :read, :value 0, :process 0}
            """;

        Assert.Equal(
            (int)ExitCode.Failed,
            Check(WriteFile("history.edn", History), "--model", "linearizable")
        );
        Assert.DoesNotContain("--initial-value", _error.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("# A comment.\nscenario: v1\nname: x\n", ":2:1: error: this is a scenario, not a history")]
    [InlineData("---\nservices:\n  web: {image: x}\n", ":2:1: error: this is YAML, not a history")]
    public void A_file_that_is_not_a_history_gets_one_error_naming_its_type(string text, string problem)
    {
        int exit = Check(WriteFile("other.yaml", text), "--model", "linearizable");

        Assert.Equal((int)ExitCode.WrongInput, exit);
        Assert.Contains(problem, Assert.Single(Lines(_error)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("fail", ExitCode.Unknown, "(0 ok, 1 fail, 1 info): no operation succeeded")]
    [InlineData("info", ExitCode.Unknown, "(0 ok, 0 fail, 2 info): no operation succeeded")]
    [InlineData("ok", ExitCode.Held, ": serializable (1 ok, 0 fail, 1 info)")]
    public void A_model_holds_only_if_an_operation_succeeded(string type, ExitCode exit, string verdict)
    {
        string history = $$"""
            {:type :invoke, :f :txn, :value [[:w 1 5] [:r 2 nil]], :process 0}
            {:type :info, :f :txn, :value [[:w 1 5] [:r 2 nil]], :process 0}
            {:type :invoke, :f :txn, :value [[:r 1 nil]], :process 1}
            {:type :{{type}}, :f :txn, :value [[:r 1 nil]], :process 1}
            """;

        Assert.Equal((int)exit, Check(WriteFile("history.edn", history), "--model", "serializable"));
        Assert.Contains(verdict, _out.ToString(), StringComparison.Ordinal);
    }

    // Each operation is a function, a key and a value, and runs after the previous one.
    [Theory]
    [InlineData("linearizable", "write x 1; write x 2", 0)]
    [InlineData("linearizable", "write x 1; read y null", 0)]
    [InlineData("causal", "read x null; write x 1", 0)]
    [InlineData("linearizable", "cas x [null,1]", 0)]
    [InlineData("counter-bounds", "add x 1; add x 2", 0)]
    [InlineData("serializable", "txn - [['r',1,null],['w',1,5]]; txn - [['r',2,null]]", 0)]
    [InlineData("linearizable", "write x 1; cas x [1,2]", 1)]
    [InlineData("linearizable", "write x 1; delete x null; read x null; read y null", 1)]
    [InlineData("causal", "write - 1; read - 1; read - 1", 2)]
    [InlineData("serializable", "txn - [['append',1,5]]; txn - [['r',1,[5]]]", 1)]
    public void A_model_holds_only_if_a_written_key_was_read(string model, string operations, int reads)
    {
        IEnumerable<string> events =
            from operation in operations.Split("; ")
            let parts = operation.Split(' ')
            let key = parts[1] == "-" ? "" : $"'key':'{parts[1]}',"
            from type in "invoke ok".Split(' ')
            select $"{{'process':0,'type':'{type}','f':'{parts[0]}',{key}'value':{parts[2]}}}";
        string file = WriteFile("history.jsonl", string.Join('\n', events).Replace('\'', '"'));

        Assert.Equal(reads == 0 ? 2 : 0, Check(file, "--model", model));
        Assert.Contains(
            reads == 0 ? "use both reads and writes" : $"with only {reads} read",
            _out.ToString(),
            StringComparison.Ordinal
        );
        Check(file, "--model", model, "--output", "json");
        Assert.Matches($"\"reads_of_written_keys\": ?{reads}", _out.ToString());
    }

    [Fact]
    public void Invalid_UTF_8_is_rejected()
    {
        string path = Path.Combine(Cases, "windows-1252-keys.jsonl");

        int exit = Check(path, "--model", "linearizable");

        Assert.Equal((int)ExitCode.WrongInput, exit);
        Assert.Equal([$"simlab: {path}: the text is not UTF-8: save the file as UTF-8 text"], Lines(_error));
    }

    [Theory]
    [InlineData(0, null)]
    [InlineData(1, "truncated")]
    [InlineData(9, "truncated")]
    [InlineData(300, "truncated")]
    public void A_truncated_gzip_file_is_reported_as_truncated(int missing, string? expectedError)
    {
        string text = string.Concat(
            Enumerable
                .Range(0, 500)
                .Select(i =>
                    $"{{\"type\":\"invoke\",\"process\":0,\"f\":\"write\",\"value\":{i * 7919 % 1000}}}\n"
                    + $"{{\"type\":\"ok\",\"process\":0,\"f\":\"write\",\"value\":{i * 7919 % 1000}}}\n"
                )
        );
        text += """
            {"type":"invoke","process":0,"f":"read"}
            {"type":"ok","process":0,"f":"read","value":581}
            """;
        using MemoryStream packed = new();
        using (GZipStream gzip = new(packed, CompressionMode.Compress, leaveOpen: true))
        {
            gzip.Write(System.Text.Encoding.UTF8.GetBytes(text));
        }

        string path = Path.Combine(_folder, "history.jsonl.gz");
        File.WriteAllBytes(path, packed.ToArray()[..^missing]);

        int exit = Check(path, "--model", "linearizable");

        Assert.Equal(expectedError is null, exit == (int)ExitCode.Held);
        Assert.Contains(expectedError ?? "", _error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Control_characters_are_escaped_in_output()
    {
        string path = WriteFile(
            "control.jsonl",
            """
            {"type":"invoke","process":0,"f":"read","key":"\u001b[31mred\u0007","value":null}
            {"type":"ok","process":0,"f":"read","key":"\u001b[31mred\u0007","value":3}
            """
        );
        string picture = Path.Combine(_folder, "why.svg");

        int exit = Check(path, "--model", "all", "--picture", picture);
        Check(WriteFile("broken.jsonl", "{\"a\": b\u001b[1mla}"), "--model", "all");

        Assert.Equal((int)ExitCode.Failed, exit);
        Assert.Contains("read ␛[31mred␇", _out.ToString(), StringComparison.Ordinal);
        Assert.Contains("␛[31mred␇", XDocument.Load(picture).ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain(_out.ToString() + _error, letter => char.IsControl(letter) && letter != '\n');
    }

    [Theory]
    [InlineData(
        ":acquire",
        "two-holders",
        "Client 2 acquired the lock (event 398 to 399), although client 1 acquired the lock (event 396 to 397)."
    )]
    [InlineData(
        ":release",
        "unheld-release",
        "Client 2 released the lock (event 400 to 401), although client 1 released the lock (event 398 to 399)."
    )]
    public void A_lock_violation_names_the_conflicting_clients(string last, string anomaly, string because)
    {
        IEnumerable<string> events = Enumerable
            .Range(0, last == ":acquire" ? 199 : 200)
            .Select(i => (Process: 1, Function: i % 2 == 0 ? ":acquire" : ":release"))
            .Append((Process: 2, Function: last))
            .SelectMany(step =>
                new[] { ":invoke", ":ok" }.Select(type =>
                    $"{{:type {type}, :f {step.Function}, :value nil, :process {step.Process}}}\n"
                )
            );
        string path = WriteFile("lock.edn", string.Concat(events));

        int exit = Check(path, "--model", "linearizable");

        Assert.Equal((int)ExitCode.Failed, exit);
        Assert.Contains($"not linearizable, {anomaly}", _out.ToString(), StringComparison.Ordinal);
        Assert.Equal(4, Lines(_out).Length);
        Assert.Equal(because, Lines(_out)[1].Trim());
    }

    [Fact]
    public void Model_all_selects_the_bank_models_for_a_bank_history()
    {
        string path = WriteFile(
            "bank.edn",
            """
            {:type :invoke, :f :transfer, :process 0, :value {:from 1, :to 2, :amount 70}}
            {:type :ok, :f :transfer, :process 0, :value {:from 1, :to 2, :amount 70}}
            {:type :invoke, :f :read, :process 0}
            {:type :ok, :f :read, :process 0, :value {1 -20, 2 120}}
            """
        );

        int exit = Check(path, "--model", "all");

        Assert.Equal((int)ExitCode.Failed, exit);
        Assert.Matches("bank +violated", _out.ToString());
        Assert.Matches("bank-with-overdraft +holds", _out.ToString());
        Assert.DoesNotContain("unknown", _out.ToString(), StringComparison.Ordinal);
        Assert.Equal((int)ExitCode.Unknown, Check(path, "--model", "linearizable"));
        Assert.Contains("try one of these models: bank", _out.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Transactions_with_repeated_values_are_not_detected_as_a_bank_history()
    {
        IEnumerable<string> events = Enumerable
            .Range(0, 40)
            .Select(i => i % 2 == 0 ? $"[[:w x {i / 2 % 2}] [:w y 0]]" : $"[[:r x {i / 2 % 2}] [:r y 0]]")
            .SelectMany(
                (steps, i) =>
                    new[] { ":invoke", ":ok" }.Select(type =>
                        $"{{:type {type}, :f :txn, :value {steps}, :process {i % 5}}}\n"
                    )
            );

        int exit = Check(WriteFile("registers.edn", string.Concat(events)), "--model", "all");

        Assert.Equal((int)ExitCode.Unknown, exit);
        Assert.DoesNotContain("bank", _out.ToString(), StringComparison.Ordinal);
    }

    private static TheoryData<string, string, int> ReadCases()
    {
        TheoryData<string, string, int> cases = [];
        foreach (string line in File.ReadLines(Path.Combine(Cases, "expected.tsv")).Skip(1))
        {
            string[] cells = line.Split('\t');
            cases.Add(
                cells[0],
                cells[1],
                int.Parse(cells[2].Split(' ')[1], System.Globalization.CultureInfo.InvariantCulture)
            );
        }

        return cases;
    }

    private static string[] Lines(StringWriter text) =>
        text.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private string WriteFile(string name, string text)
    {
        string path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        return path;
    }

    private int Check(string path, params string[] options)
    {
        using Shell shell = InProcessCli.CreateShell(_out, _error);
        return CommandLine.Run(["check", path, .. options], shell, new SampleLaboratory());
    }
}
