using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using Simulation.Histories;

namespace Simulation.Applications.Workers;

/// <summary>
/// Copies plain data between two processes of the same build, field by field. Unlike the JSON of a stored result, the
/// copy is complete and preserves shared references, and a new field of a result needs no change here.
/// </summary>
internal static class MessageCodec
{
    private const int NullReference = 0;
    private const int NewReference = 1;
    private const int FirstKnownReference = 2;

    private static readonly ConditionalWeakTable<Type, FieldInfo[]> Fields = [];

    /// <summary>Writes a message and flushes the stream.</summary>
    public static void Write(BinaryWriter stream, WorkerMessage message)
    {
        new Encoder(stream).Write(typeof(WorkerMessage), message);
        stream.Flush();
    }

    /// <summary>Reads a message.</summary>
    /// <exception cref="IOException">The stream has ended, or does not contain a message.</exception>
    public static WorkerMessage Read(BinaryReader stream)
    {
        try
        {
            return (WorkerMessage?)new Decoder(stream).Read(typeof(WorkerMessage))
                ?? throw new FormatException();
        }
        catch (Exception invalid) when (invalid is FormatException or ArgumentException or TypeLoadException)
        {
            throw new IOException("the stream does not contain a worker message", invalid);
        }
    }

    private static FieldInfo[] FieldsOf(Type type) =>
        Fields.GetValue(type, static type =>
            type.IsPrimitive || type.IsInterface || type.IsSubclassOf(typeof(Delegate))
                ? throw new NotSupportedException($"a worker message cannot contain {type}")
                :
                [
                    .. type.BaseType is { } parent ? FieldsOf(parent) : [],
                    .. type.GetFields(
                            BindingFlags.Instance
                                | BindingFlags.Public
                                | BindingFlags.NonPublic
                                | BindingFlags.DeclaredOnly
                        )
                        .Where(field => !field.IsDefined(typeof(NonSerializedAttribute)))
                        .OrderBy(field => field.MetadataToken),
                ]
        );

    /// <summary>Returns the item type of an array or a collection interface, or null for any other type.</summary>
    private static Type? ItemTypeOf(Type type) =>
        type.IsArray ? type.GetElementType()
        : !type.IsInterface ? null
        : type.GenericTypeArguments switch
        {
            [Type item] => item,
            [_, _] pair => typeof(KeyValuePair<,>).MakeGenericType(pair),
            _ => null,
        };

    private sealed class Encoder(BinaryWriter stream)
    {
        private readonly Dictionary<object, int> _references = new(ReferenceEqualityComparer.Instance);

        public void Write(Type type, object? value)
        {
            if (!type.IsValueType)
            {
                WriteReference(type, value);
            }
            else if (Nullable.GetUnderlyingType(type) is { } underlying)
            {
                stream.Write(value is not null);
                if (value is not null)
                {
                    Write(underlying, value);
                }
            }
            else
            {
                WriteStruct(type, value!);
            }
        }

        private void WriteStruct(Type type, object value)
        {
            switch (value)
            {
                case double number:
                    stream.Write(number);
                    break;
                case ulong number:
                    stream.Write(number);
                    break;
                case bool or byte or int or uint or long or Enum:
                    stream.Write7BitEncodedInt64(((IConvertible)value).ToInt64(provider: null));
                    break;
                case Value held:
                    Write(typeof(long?), held.IsNumber ? held.AsNumber : null);
                    Write(typeof(ValueSize), held.Size);
                    Write(typeof(string), held.AsText);
                    Write(typeof(Value[]), held.AsList);
                    break;
                default:
                    WriteFields(type, value);
                    break;
            }
        }

        private void WriteReference(Type type, object? value)
        {
            if (value is null || !_references.TryAdd(value, FirstKnownReference + _references.Count))
            {
                stream.Write7BitEncodedInt(value is null ? NullReference : _references[value]);
                return;
            }

            stream.Write7BitEncodedInt(NewReference);
            if (value is string text)
            {
                stream.Write(text);
            }
            else if (ItemTypeOf(type) is { } itemType)
            {
                object?[] items = [.. ((IEnumerable)value).Cast<object?>()];
                stream.Write7BitEncodedInt(items.Length);
                Array.ForEach(items, item => Write(itemType, item));
            }
            else
            {
                stream.Write(value.GetType() == type ? "" : value.GetType().FullName!);
                WriteFields(value.GetType(), value);
            }
        }

        private void WriteFields(Type type, object value)
        {
            foreach (FieldInfo field in FieldsOf(type))
            {
                Write(field.FieldType, field.GetValue(value));
            }
        }
    }

    private sealed class Decoder(BinaryReader stream)
    {
        private readonly List<object?> _references = [];

        public object? Read(Type type) =>
            !type.IsValueType ? ReadReference(type)
            : Nullable.GetUnderlyingType(type) is { } underlying
                ? (stream.ReadBoolean() ? Read(underlying) : null)
            : type.IsEnum ? Enum.ToObject(type, stream.Read7BitEncodedInt64())
            : type == typeof(double) ? stream.ReadDouble()
            : type == typeof(ulong) ? stream.ReadUInt64()
            : type.IsPrimitive ? Convert.ChangeType(stream.Read7BitEncodedInt64(), type, provider: null)
            : type == typeof(Value) ? ReadValue()
            : ReadFields(RuntimeHelpers.GetUninitializedObject(type));

        private Value ReadValue() =>
            (Read(typeof(long?)), Read(typeof(ValueSize)), Read(typeof(string)), Read(typeof(Value[]))) switch
            {
                (long number, ValueSize size, _, _) => Value.Of(number, size),
                (_, _, string text, _) => Value.Of(text),
                (_, _, _, Value[] items) => Value.Of(items),
                _ => Value.Nil,
            };

        private object? ReadReference(Type type)
        {
            int reference = stream.Read7BitEncodedInt();
            if (reference != NewReference)
            {
                return reference == NullReference ? null : _references[reference - FirstKnownReference];
            }

            int index = _references.Count;
            _references.Add(null);
            return _references[index] =
                type == typeof(string) ? stream.ReadString()
                : ItemTypeOf(type) is { } itemType ? ReadCollection(type, itemType)
                : ReadFields(RuntimeHelpers.GetUninitializedObject(ReadSubtype(type)));
        }

        private Type ReadSubtype(Type type) =>
            stream.ReadString() is { Length: > 0 } name
                ? type.Assembly.GetType(name, throwOnError: true)!
                : type;

        private object ReadCollection(Type type, Type itemType)
        {
            var items = Array.CreateInstance(itemType, stream.Read7BitEncodedInt());
            for (int index = 0; index < items.Length; index++)
            {
                items.SetValue(Read(itemType), index);
            }

            return type.IsInstanceOfType(items)
                ? items
                : Activator.CreateInstance(
                    (
                        type.GenericTypeArguments.Length == 2 ? typeof(Dictionary<,>) : typeof(HashSet<>)
                    ).MakeGenericType(type.GenericTypeArguments),
                    [items]
                )!;
        }

        private object ReadFields(object value)
        {
            foreach (FieldInfo field in FieldsOf(value.GetType()))
            {
                field.SetValue(value, Read(field.FieldType));
            }

            return value;
        }
    }
}
