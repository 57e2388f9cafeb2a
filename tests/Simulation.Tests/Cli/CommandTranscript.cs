using System.Diagnostics;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>
/// Records the output, written files and exit code of commands, and compares them with a golden file.
/// </summary>
/// <remarks>
/// The golden file has only a hash of each file and long text. To see what changed in one, compare
/// <c>transcripts/NAME.txt</c> beside the test program before and after the change.
/// </remarks>
internal sealed partial class CommandTranscript
{
    private const int InlineLengthMax = 3_000;

    private readonly string _name;
    private readonly StringBuilder _golden = new();
    private readonly StringBuilder _whole = new();
    private readonly Dictionary<string, string> _files = new(StringComparer.Ordinal);

    /// <summary>Creates an empty folder. Its path is relative, so that lines wrap alike on every machine.</summary>
    public CommandTranscript(string name)
    {
        _name = name;
        if (Directory.Exists(Folder))
        {
            Directory.Delete(Folder, recursive: true);
        }

        Directory.CreateDirectory(Folder);
    }

    /// <summary>Whether each command gets its own process, which a sweep needs.</summary>
    public bool StartsProcesses { get; init; }

    private string Folder => "transcripts/" + _name;

    /// <summary>Writes an input file into the folder.</summary>
    public void Write(string name, string text) => File.WriteAllText($"{Folder}/{name}", _files[name] = text);

    /// <summary>Runs a command line, in which <c>@</c> stands for the folder.</summary>
    public void Run(string line, int columns = 80)
    {
        string[] words =
        [
            .. Documentation.ShellLine.Simlab(
                "simlab " + line.Replace("@", Folder, StringComparison.Ordinal)
            )!,
        ];
        (int exit, string output, string error) = StartsProcesses
            ? RunInChild(words, columns)
            : RunHere(words, columns);
        Append($"$ simlab {line}\n[exit code {exit}, {columns} columns]\n");
        Append("standard output", output, isFile: false);
        Append("standard error", error, isFile: false);
        foreach (string path in ListFiles())
        {
            string text = Mask(Read($"{Folder}/{path}"));
            if (_files.GetValueOrDefault(path) != text)
            {
                _files[path] = text;
                Append(Mask(path), text, isFile: true);
            }
        }

        Append("\n");
    }

    /// <summary>Compares everything that was recorded with the golden file.</summary>
    public void AssertUnchanged()
    {
        File.WriteAllText(Folder + ".txt", _whole.ToString());
        Assert.Equal(Golden.Expected("commands/" + _name, _golden.ToString()), _golden.ToString());
    }

    private static (int Exit, string Output, string Error) RunHere(string[] words, int columns)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        using Shell shell = InProcessCli.CreateShell(output, error, width: columns);
        return (CommandLine.Run(words, shell, Laboratory.Create(shell)), output.ToString(), error.ToString());
    }

    private static (int Exit, string Output, string Error) RunInChild(string[] words, int columns)
    {
        ProcessStartInfo start = SimlabProgram.Command(words);
        start.Environment["COLUMNS"] = $"{columns}";
        start.Environment["GITHUB_ACTIONS"] = null;
        return SimlabProgram.Run(start);
    }

    private static string Read(string path)
    {
        using FileStream file = File.OpenRead(path);
        using StreamReader reader = new(
            Path.GetExtension(path) == ".gz" ? new GZipStream(file, CompressionMode.Decompress) : file
        );
        return reader.ReadToEnd();
    }

    /// <summary>Lists the files, without the sweep database and the link to the latest results.</summary>
    private IEnumerable<string> ListFiles() =>
        Directory
            .EnumerateFiles(Folder, "*", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(Folder, path).Replace('\\', '/'))
            .Where(path => !UnrecordedFile().IsMatch(path))
            .Order(StringComparer.Ordinal);

    private void Append(string text)
    {
        _golden.Append(text);
        _whole.Append(text);
    }

    private void Append(string title, string content, bool isFile)
    {
        string text = Mask(content).Replace("\e", "␛", StringComparison.Ordinal);
        if (text.Length == 0 && !isFile)
        {
            return;
        }

        string section = $"--- {title}\n{text}{(text.EndsWith('\n') ? "" : "\n")}";
        string hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..12];
        _whole.Append(section);
        _golden.Append(isFile || text.Length > InlineLengthMax ? $"--- {title}: hash {hash}\n" : section);
    }

    private static string Mask(string text) =>
        Varying().Replace(ProgressLine().Replace(text.ReplaceLineEndings("\n"), ""), "*");

    /// <summary>
    /// Matches wall-clock times, the machine and version in <c>meta.json</c>, and the id of a sweep, which
    /// depends on the version.
    /// </summary>
    [GeneratedRegex(
        """(?<="(elapsed_ms|host|operating_system|runtime|version|written_at)": )[^\n]+"""
            + """|(?<=sweep-|"campaign": ?")[0-9a-f]{12}"""
            + """|(?<=simulated time in )[0-9.]+s \([0-9.,]+x\)"""
    )]
    private static partial Regex Varying();

    /// <summary>Matches the line that a sweep prints once per second of wall-clock time.</summary>
    [GeneratedRegex("""^.*"kind": ?"progress".*\n""", RegexOptions.Multiline)]
    private static partial Regex ProgressLine();

    [GeneratedRegex(@"campaigns\.db|/latest\b")]
    private static partial Regex UnrecordedFile();
}
