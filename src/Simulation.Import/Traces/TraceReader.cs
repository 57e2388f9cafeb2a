using System.Text.Json;
using Simulation.Import.Input;

namespace Simulation.Import.Traces;

/// <summary>
/// Reads OTLP, Jaeger and Zipkin v2 JSON. The formats differ in property names and in where they put a span's
/// resource, so one pass over the nested objects reads all of them, with their properties in any order.
/// </summary>
internal sealed class TraceReader(SpanStore store, ImportLog log)
{
    private readonly OperationTable _operations = new();
    private readonly TagSet _resourceTags = new();

    /// <summary>One reusable set of fields for each level of nested objects.</summary>
    private readonly List<SpanFields> _fieldsByDepth = [];

    /// <summary>The spans whose resource is declared by an enclosing object that has not ended yet.</summary>
    private readonly List<(Span Span, string? ProcessId, string? Instance)> _pending = [];

    private string? _otherFormatAdvice;
    private long _spansInFile;

    /// <summary>Adds a file's spans to the store.</summary>
    /// <exception cref="ImportException">The file is malformed or has no spans.</exception>
    public void Read(string file, Stream stream)
    {
        (_spansInFile, _otherFormatAdvice) = (0, null);
        JsonCursor json = new(file, stream);
        try
        {
            while (json.TryRead())
            {
                ReadValue(ref json, 0, isSpan: false);
                Resolve(0, Resource.Unknown, null);
            }
        }
        catch (JsonException error)
        {
            throw new ImportException(
                $"{file}:{error.LineNumber + 1}:{error.BytePositionInLine + 1}: malformed JSON: {CauseOf(error)} "
                    + "Repair or remove this line, or export the traces again."
            );
        }
        catch (Exception cut) when (cut is EndOfStreamException or InvalidDataException)
        {
            if (_spansInFile == 0)
            {
                throw json.Error("the file is truncated before its first complete span; export it again");
            }

            log.Count(Irregularity.TruncatedFiles);
            log.Count(Irregularity.IncompleteSpans, _pending.Count);
            log.Warnings.Add($"{file}:{json.Line}: the file is truncated; the spans before the cut are used");
            _pending.Clear();
        }

        if (_spansInFile == 0)
        {
            throw new UnsupportedFileException($"{file}:1: {_otherFormatAdvice ?? FormatAdvice.NoSpans}")
            {
                HasAdvice = _otherFormatAdvice is not null,
            };
        }
    }

    /// <summary>Returns the parser's first sentence, unless it quotes more of the input than one character.</summary>
    private static string CauseOf(JsonException error) =>
        error.Message.Contains("literal", StringComparison.Ordinal)
            ? "expected true, false or null."
            : error.Message.Split(" LineNumber")[0];

    private void ReadValue(ref JsonCursor json, int depth, bool isSpan)
    {
        if (json.Token == JsonTokenType.StartObject)
        {
            ReadObject(ref json, depth, isSpan);
        }
        else if (json.Token == JsonTokenType.StartArray)
        {
            while (json.Read() != JsonTokenType.EndArray)
            {
                ReadValue(ref json, depth, isSpan);
            }
        }
    }

    private void ReadObject(ref JsonCursor json, int depth, bool isSpan)
    {
        if (depth == _fieldsByDepth.Count)
        {
            _fieldsByDepth.Add(new());
        }

        SpanFields fields = _fieldsByDepth[depth];
        fields.Clear();
        int firstPending = _pending.Count;
        Resource? resource = null;
        Dictionary<string, Resource>? processes = null;
        while (json.NextProperty(Fields.ByName, out Field field))
        {
            switch (field)
            {
                case Field.Container or Field.Spans:
                    ReadValue(ref json, depth + 1, field == Field.Spans);
                    Resolve(firstPending, resource, processes);
                    break;
                case Field.Resource or Field.LocalEndpoint:
                    resource = ReadResource(ref json);
                    break;
                case Field.Processes:
                    processes = ReadProcesses(ref json);
                    break;
                case Field.ZipkinV1Annotations:
                    throw new UnsupportedFileException(json.Error(FormatAdvice.ZipkinV1).Message);
                default:
                    _otherFormatAdvice ??=
                        field == Field.AspireResources && depth == 0 ? FormatAdvice.Aspire : null;
                    fields.Read(field, ref json);
                    break;
            }
        }

        log.Count(Irregularity.IncompleteSpans, isSpan && !fields.HasIds ? 1 : 0);
        if (fields.HasIds && fields.ToSpan(_operations, log) is { } span)
        {
            _pending.Add((span, fields.ProcessId, fields.Instance));
        }

        Resolve(firstPending, resource, processes);
    }

    /// <summary>Stores the pending spans from an index on, if their resource or Jaeger's processes are known.</summary>
    private void Resolve(int first, Resource? resource, Dictionary<string, Resource>? processes)
    {
        if (resource is null && processes is null)
        {
            return;
        }

        for (int index = first; index < _pending.Count; index++)
        {
            (Span span, string? processId, string? instance) = _pending[index];
            Resource? owner = processId is null
                ? resource ?? Resource.Unknown
                : processes?.GetValueOrDefault(processId) ?? resource;
            if (owner is null)
            {
                log.Count(Irregularity.IncompleteSpans);
                continue;
            }

            store.Add(
                span,
                owner.Instance.Length == 0 && instance is not null
                    ? owner with
                    {
                        Instance = instance,
                    }
                    : owner
            );
            _spansInFile++;
        }

        _pending.RemoveRange(first, _pending.Count - first);
    }

    private Dictionary<string, Resource>? ReadProcesses(ref JsonCursor json)
    {
        if (!json.Enter(JsonTokenType.StartObject))
        {
            return null;
        }

        Dictionary<string, Resource> processes = new(StringComparer.Ordinal);
        while (json.Read() == JsonTokenType.PropertyName)
        {
            string id = json.ReadText()!;
            json.Read();
            processes[id] = ReadResource(ref json) ?? Resource.Unknown;
        }

        return processes;
    }

    /// <summary>Reads an OTLP resource, a Jaeger process or a Zipkin endpoint.</summary>
    private Resource? ReadResource(ref JsonCursor json)
    {
        if (!json.Enter(JsonTokenType.StartObject))
        {
            return null;
        }

        TagSet tags = _resourceTags;
        tags.Clear();
        while (json.NextProperty(Fields.ByName, out Field field))
        {
            if (field == Field.Attributes)
            {
                tags.Read(ref json);
            }
            else
            {
                Tag tag = field switch
                {
                    Field.ServiceName => Tag.Service,
                    Field.Address => Tag.Instance,
                    _ => Tag.Unknown,
                };
                tags.SetDefault(tag, json.ReadText());
            }
        }

        string? NameOf(Tag tag) => tags[tag] is { } name ? SafeNames.OfService(name) : null;
        return new(
            tags[Tag.Service] ?? Resource.Unknown.Service,
            tags[Tag.Instance] ?? "",
            NameOf(Tag.Deployment),
            tags[Tag.Namespace]
        )
        {
            ServiceNamespace = tags[Tag.ServiceNamespace],
            Environment = tags[Tag.Environment],
            Location = (tags[Tag.Cloud] ?? tags[Tag.Region] ?? tags[Tag.Zone]) is null
                ? null
                : new(NameOf(Tag.Cloud), NameOf(Tag.Region), NameOf(Tag.Zone)),
        };
    }
}
