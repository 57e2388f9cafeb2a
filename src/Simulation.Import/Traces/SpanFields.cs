using System.Buffers.Binary;
using System.Buffers.Text;
using System.Globalization;
using System.Text.Json;
using Simulation.Import.Input;

namespace Simulation.Import.Traces;

/// <summary>Collects the properties of a JSON object that may be a span, in any order, and creates the span.</summary>
internal sealed class SpanFields
{
    /// <summary>The latest accepted time, in 2116. Sums of two times do not overflow.</summary>
    private const long NanosecondsMax = long.MaxValue / 2;

    private readonly TagSet _tags = new();
    private readonly TagSet _eventTags = new();
    private Values _values;

    /// <summary>Whether the object has both ids of a span.</summary>
    public bool HasIds => _values is { TraceId: not 0, SpanId: not 0 };

    public string? ProcessId => _values.ProcessId;

    /// <summary>The replica that the span's own attributes name, as Envoy's do, or null.</summary>
    public string? Instance => _tags[Tag.Instance];

    public void Clear()
    {
        _values = default;
        _tags.Clear();
    }

    /// <summary>Reads the value of a property, or skips it if it is not part of a span.</summary>
    public void Read(Field field, ref JsonCursor json)
    {
        switch (field)
        {
            case Field.TraceId:
                _values.TraceId = ReadId(ref json);
                break;
            case Field.SpanId:
                _values.SpanId = ReadId(ref json);
                break;
            case Field.ParentId:
                _values.ParentId = ReadId(ref json);
                break;
            case Field.Name:
                _values.Name = json.ReadText();
                break;
            case Field.Kind:
                _tags.SetDefault(Tag.Kind, json.ReadText());
                break;
            case Field.ProcessId:
                _values.ProcessId = json.ReadText();
                break;
            case Field.TraceState:
                _values.TraceState = json.ReadText();
                break;
            case Field.StartNanoseconds:
                _values.Start = ReadTime(ref json, 1);
                break;
            case Field.EndNanoseconds:
                _values.End = ReadTime(ref json, 1);
                break;
            case Field.StartMicroseconds:
                _values.Start = ReadTime(ref json, 1000);
                break;
            case Field.DurationMicroseconds:
                _values.Duration = ReadTime(ref json, 1000);
                break;
            case Field.Attributes:
                _tags.Read(ref json);
                break;
            case Field.Status or Field.RemoteEndpoint:
                ReadAsTags(ref json);
                break;
            case Field.Events:
                ReadEvents(ref json);
                break;
            case Field.References:
                ReadReferences(ref json);
                break;
            default:
                json.Skip();
                break;
        }
    }

    /// <summary>Returns the span without its resource, or null if it has no start or end.</summary>
    /// <exception cref="ImportException">A time is not a number.</exception>
    public Span? ToSpan(OperationTable operations, ImportLog log)
    {
        if (_values.TimeError is { } error)
        {
            throw error;
        }

        if (_values.Start <= 0 || _values.End == 0)
        {
            log.Count(Irregularity.IncompleteSpans);
            return null;
        }

        long end = _values.End ?? _values.Start + _values.Duration;
        log.Count(Irregularity.NegativeDurations, end < _values.Start ? 1 : 0);
        SpanKind? known = SpanConventions.KindOf(_tags);
        log.Count(Irregularity.UnknownSpanKinds, known is null ? 1 : 0);
        SpanKind kind = known ?? SpanKind.Internal;
        return new()
        {
            TraceId = _values.TraceId,
            Id = _values.SpanId,
            ParentId = _values.ParentId == _values.SpanId ? 0 : _values.ParentId,
            Links = _values.Links?.ToArray() ?? [],
            Start = _values.Start,
            End = Math.Clamp(end, _values.Start, NanosecondsMax),
            Kind = kind,
            Outcome = SpanConventions.OutcomeOf(_tags, _values.HasTimeoutEvent),
            Operation = operations.Find(_values.Name ?? "", kind, _tags),
            ArgumentHash =
                kind == SpanKind.Client
                    ? (uint)(StableHash.Of(_tags[Tag.Statement] ?? _tags[Tag.Url]) >> 32)
                    : 0,
            IsResend = _tags[Tag.ResendCount] is not (null or "0"),
            SamplingProbability = SpanConventions.SamplingOf(_tags, _values.TraceState),
        };
    }

    /// <summary>
    /// Reads an id in hexadecimal or, as protobuf's own JSON mapping writes it, in base64. Zero is none.
    /// </summary>
    private static ulong ReadId(ref JsonCursor json)
    {
        if (
            json.Token is JsonTokenType.String or JsonTokenType.Number
            && json.Bytes is { Length: <= 32 } text
        )
        {
            int split = Math.Max(text.Length - 16, 0);
            if (TryParseHex(text[..split], out ulong high) && TryParseHex(text[split..], out ulong low))
            {
                return StableHash.Mix(high) ^ low;
            }
        }

        string? other = json.ReadText();
        Span<byte> bytes = stackalloc byte[16];
        return other is null ? 0
            : !Convert.TryFromBase64String(other, bytes, out int count) || count is not (8 or 16)
                ? StableHash.Of(other)
            : count == 8 ? BinaryPrimitives.ReadUInt64BigEndian(bytes)
            : StableHash.Mix(BinaryPrimitives.ReadUInt64BigEndian(bytes))
                ^ BinaryPrimitives.ReadUInt64BigEndian(bytes[8..]);
    }

    private static bool TryParseHex(ReadOnlySpan<byte> text, out ulong value) =>
        (Utf8Parser.TryParse(text, out value, out int length, 'x') && length == text.Length) || text.IsEmpty;

    /// <summary>
    /// Reads a time in nanoseconds. An invalid one is an error only if the object turns out to be a span.
    /// </summary>
    private long ReadTime(ref JsonCursor json, long nanosecondsPerUnit)
    {
        if (json.Token is JsonTokenType.String or JsonTokenType.Number)
        {
            long max = NanosecondsMax / nanosecondsPerUnit;
            if (
                Utf8Parser.TryParse(json.Bytes, out long whole, out int length)
                && length == json.Bytes.Length
                && whole >= -max
                && whole <= max
            )
            {
                return whole * nanosecondsPerUnit;
            }

            if (
                decimal.TryParse(
                    json.Bytes,
                    NumberStyles.Float,
                    CultureInfo.InvariantCulture,
                    out decimal number
                )
                && Math.Abs(number) <= max
            )
            {
                return (long)(number * nanosecondsPerUnit);
            }
        }

        if (json.Token != JsonTokenType.Null)
        {
            string unit = nanosecondsPerUnit == 1 ? "nanoseconds" : "microseconds";
            _values.TimeError ??= json.Error(
                $"a span's timestamp or duration is not a valid number of {unit}"
            );
        }

        json.Skip();
        return 0;
    }

    /// <summary>Reads OTLP's status or Zipkin's remote endpoint, which other formats express as attributes.</summary>
    private void ReadAsTags(ref JsonCursor json)
    {
        if (!json.Enter(JsonTokenType.StartObject))
        {
            return;
        }

        while (json.NextProperty(Fields.ByName, out Field field))
        {
            Tag tag = field switch
            {
                Field.Code => Tag.Status,
                Field.Message => Tag.ErrorMessage,
                Field.ServiceName => Tag.Peer,
                Field.Address => Tag.Host,
                Field.Port => Tag.Port,
                _ => Tag.Unknown,
            };
            _tags.SetDefault(tag, json.ReadText());
        }
    }

    /// <summary>Looks for a timeout in OTLP's events, Jaeger's logs or Zipkin's annotations.</summary>
    private void ReadEvents(ref JsonCursor json)
    {
        if (!json.Enter(JsonTokenType.StartArray))
        {
            return;
        }

        while (json.NextObject())
        {
            _eventTags.Clear();
            while (json.NextProperty(Fields.ByName, out Field field))
            {
                if (field == Field.Attributes)
                {
                    _eventTags.Read(ref json);
                }
                else if (field == Field.Value)
                {
                    _eventTags.SetDefault(Tag.Exception, SpanConventions.ExceptionIn(json.ReadText()));
                }
                else
                {
                    json.Skip();
                }
            }

            _values.HasTimeoutEvent |= SpanConventions.NamesTimeout(_eventTags);
        }
    }

    /// <summary>Reads OTLP's links or Jaeger's references.</summary>
    private void ReadReferences(ref JsonCursor json)
    {
        if (!json.Enter(JsonTokenType.StartArray))
        {
            return;
        }

        while (json.NextObject())
        {
            (ulong traceId, ulong spanId, bool isParent) = (0, 0, false);
            while (json.NextProperty(Fields.ByName, out Field field))
            {
                traceId = field == Field.TraceId ? ReadId(ref json) : traceId;
                spanId = field == Field.SpanId ? ReadId(ref json) : spanId;
                isParent |= field == Field.ReferenceType && json.Bytes.SequenceEqual("CHILD_OF"u8);
                json.Skip();
            }

            if (
                isParent
                && _values.ParentId == 0
                && (_values.TraceId == 0 || traceId == 0 || traceId == _values.TraceId)
            )
            {
                _values.ParentId = spanId;
            }
            else if (spanId != 0 && spanId != _values.ParentId)
            {
                (_values.Links ??= []).Add(new(traceId, spanId));
            }
        }
    }

    private struct Values
    {
        public ulong TraceId;
        public ulong SpanId;
        public ulong ParentId;
        public long Start;
        public long? End;
        public long Duration;
        public bool HasTimeoutEvent;
        public string? Name;
        public string? ProcessId;
        public string? TraceState;
        public List<SpanLink>? Links;
        public ImportException? TimeError;
    }
}
