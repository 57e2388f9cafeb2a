using System.Text;
using Simulation.Import.Facts;
using Simulation.Import.Input;
using Simulation.Import.Manifests;
using Simulation.Import.Traces;
using Simulation.Kernel.Streams;

namespace Simulation.Import;

/// <summary>Reads files and folders, and detects the format of each file by its content.</summary>
internal sealed class InputReader
{
    /// <summary>The part of the progress bar that reading takes.</summary>
    public const double ProgressFraction = 0.4;

    private readonly ImportOptions _options;
    private readonly ImportLog _log;
    private readonly TraceReader _traces;

    /// <summary>The configuration files that were found in folders.</summary>
    private readonly List<ConfigurationFile> _found = [];

    /// <summary>The messages about skipped files, by what makes each different from the others.</summary>
    private readonly SortedDictionary<string, string> _advice = new(StringComparer.Ordinal);

    public InputReader(ImportOptions options, ImportLog log)
    {
        (_options, _log) = (options, log);
        Spans = new(options.Namespace, options.SpansMax, log);
        Manifests = new(options.Namespace, log);
        _traces = new(Spans, log);
    }

    public SpanStore Spans { get; }

    public ManifestSet Manifests { get; }

    /// <summary>Reads the paths. Files in a folder that have another format are skipped.</summary>
    /// <exception cref="ImportException">
    /// A file is missing or malformed, or a named file has another format.
    /// </exception>
    public void Read(IReadOnlyList<string> paths)
    {
        IReadOnlyList<InputFile> files = InputFile.List(paths);
        (double totalBytes, long readBytes) = (Math.Max(files.Sum(file => file.SizeBytes), 1), 0);
        foreach (InputFile file in files)
        {
            string label = "reading " + Path.GetFileName(file.Path);
            try
            {
                using PeekStream stream = file.Open(count =>
                    _options.Progress?.Invoke(
                        Math.Min((readBytes += count) / totalBytes, 1) * ProgressFraction,
                        label
                    )
                );
                Read(file, stream);
            }
            catch (UnsupportedFileException unsupported) when (!file.IsNamed)
            {
                _log.Count(Irregularity.SkippedFiles);
                if (unsupported.HasAdvice)
                {
                    _advice.TryAdd(unsupported.Message.Split(": ", 2)[^1], unsupported.Message);
                }
            }
            catch (InvalidDataException)
            {
                throw new ImportException(
                    $"{file.Path}: the gzip data is truncated or corrupt; export or copy the file again"
                );
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                throw new UnreadableFileException($"cannot read {file.Path}: {error.Message}");
            }
        }

        RequireNamespace();
        AddFoundConfigurations();
        if (Spans.Spans.Count == 0 && Manifests.Count == 0 && Manifests.Configurations.Count == 0)
        {
            throw new ImportException(
                _advice.Count > 0
                    ? string.Join('\n', _advice.Values)
                    : $"{string.Join(", ", paths)}: no traces or manifests found; {FormatAdvice.Expected}"
            );
        }

        _log.Warnings.UnionWith(_advice.Values);
    }

    private static bool HasExtension(InputFile file, params string[] extensions) =>
        extensions.Contains(
            Path.GetExtension(
                file.Path.EndsWith(".gz", StringComparison.OrdinalIgnoreCase) ? file.Path[..^3] : file.Path
            ),
            StringComparer.OrdinalIgnoreCase
        );

    /// <summary>Debian keeps etcd's variables in <c>/etc/default/etcd</c>.</summary>
    private static bool IsEnvironmentFile(InputFile file) =>
        HasExtension(file, ".env") || Path.GetFileName(file.Path) == "etcd";

    private static bool HasOnlyComments(string text) =>
        text.Split(['\r', '\n'], StringSplitOptions.TrimEntries)
            .All(line => line is "" or "---" or ['#', ..]);

    private static UnsupportedFileException Unknown(InputFile file) =>
        new($"{file.Path}:1: {FormatAdvice.Unknown}") { HasAdvice = false };

    private void Read(InputFile file, PeekStream stream)
    {
        ReadOnlySpan<byte> head = stream.Head;
        bool isArchive =
            head is [(byte)'P', (byte)'K', 3, 4, ..] or [0x28, 0xB5, 0x2F, 0xFD, ..]
            || (head.Length > 262 && head[257..].StartsWith("ustar"u8));
        if (isArchive || head.IndexOfAnyInRange((byte)0, (byte)8) >= 0)
        {
            throw new UnsupportedFileException(
                $"{file.Path}: {(isArchive ? FormatAdvice.Archive : FormatAdvice.Binary)}"
            )
            {
                HasAdvice = isArchive || HasExtension(file, ".pb", ".binpb", ".bin", ".otlp", ".json"),
            };
        }

        string start = Encoding.UTF8.GetString(head).TrimStart();
        bool Mentions(string text) => start.Contains(text, StringComparison.OrdinalIgnoreCase);
        bool isManifest = Mentions("apiVersion") && !Mentions("Spans\"") && !Mentions("\"traceId\"");
        bool isJson =
            start
                is ['[', not (>= 'A' and <= 'Z' or >= 'a' and <= 'z'), ..]
                    or "["
                    or ['{', not ('{' or '%' or '#'), ..]
                    or "{"
            && (file.IsNamed || Mentions("Spans\"") || Mentions("\"traceId\""));
        if ((isJson || HasExtension(file, ".json", ".jsonl", ".ndjson")) && !isManifest)
        {
            _traces.Read(file.Path, stream);
        }
        else if (
            file.IsNamed
            || HasExtension(file, ".yaml", ".yml", ".conf")
            || IsEnvironmentFile(file)
            || (isManifest && !HasExtension(file, ".md"))
        )
        {
            ReadText(file, YamlParser.ReadText(file.Path, stream));
        }
        else
        {
            throw Unknown(file);
        }
    }

    private void ReadText(InputFile file, string text)
    {
        bool isManifest = text.Contains("apiVersion", StringComparison.OrdinalIgnoreCase);
        if (file.IsNamed && HasOnlyComments(text))
        {
            // A shell's wildcard also names such files, so they must not stop the import of the others.
            _advice.Add(file.Path, $"{file.Path}:1: {FormatAdvice.OnlyComments}");
        }
        else if (!isManifest && ConfigurationFile.Read(file.Path, text) is [_, ..] stores)
        {
            // Another program's variables may happen to have the names of Redis's settings.
            if (!file.IsNamed && IsEnvironmentFile(file) && stores[0].Product.System != "etcd")
            {
                throw Unknown(file);
            }

            (file.IsNamed ? Manifests.Configurations : _found).AddRange(stores);
        }
        else if (
            isManifest
            || HasExtension(file, ".yaml", ".yml")
            || (file.IsNamed && ConfigurationFile.IsYaml(text))
        )
        {
            Manifests.Read(file.Path, text);
        }
        else
        {
            throw Unknown(file);
        }
    }

    /// <summary>Skips the files beside traces or manifests, where they are often a ConfigMap's source.</summary>
    private void AddFoundConfigurations()
    {
        if (Spans.Spans.Count == 0 && Manifests.Count == 0)
        {
            Manifests.Configurations.AddRange(_found);
            return;
        }

        foreach (string path in _found.Select(file => file.Path).Distinct(StringComparer.Ordinal))
        {
            _log.Count(Irregularity.SkippedFiles);
            _log.NotModelled.Add($"{Path.GetFileName(path)}; to import it too, name the file itself");
        }
    }

    private void RequireNamespace()
    {
        string[] known =
        [
            .. Manifests
                .Namespaces.Union(Spans.Namespaces, StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];
        if (
            _options.Namespace is { } wanted
            && known.Length > 0
            && !known.Contains(wanted, StringComparer.Ordinal)
        )
        {
            throw new ImportException(
                $"--namespace: no input is in '{wanted}'; {FactValues.Suggest(wanted, known)}"
            );
        }

        if (_options.Namespace is not null && known.Length == 0)
        {
            _log.Warnings.Add("--namespace has no effect, because no span or manifest names a namespace");
        }
    }
}
