using System.Reflection;
using System.Runtime.CompilerServices;
using Simulation.Kernel.Networking;

namespace Simulation.Kernel.Tracing;

/// <summary>The cached layout for formatting messages of one type.</summary>
/// <param name="Name">The type name that starts the line.</param>
/// <param name="Parts">The properties in declaration order, or null if the type is formatted with its own
/// ToString.</param>
internal sealed record MessageLayout(string Name, PropertyFormatter[]? Parts)
{
    /// <summary>Builds the layout of a type by reflection, which is slow.</summary>
    public static MessageLayout Of(Type type) =>
        new(
            type.Name + " ",
            IsPlainRecord(type)
                ?
                [
                    .. type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
                        .Where(property =>
                            property.GetMethod is not null && !property.PropertyType.IsByRefLike
                        )
                        .Where(property => property.GetIndexParameters().Length == 0)
                        .Where(property => property.Name != nameof(ISized.PayloadBytes))
                        .Select(property => PropertyFormatter.Of(type, property)),
                ]
                : null
        );

    /// <summary>Returns whether the type is a record with a compiler-generated ToString.</summary>
    private static bool IsPlainRecord(Type type) =>
        type.GetMethod("PrintMembers", BindingFlags.NonPublic | BindingFlags.Instance) is not null
        && type.GetMethod(nameof(ToString), Type.EmptyTypes)
            ?.GetCustomAttribute<CompilerGeneratedAttribute>(inherit: false)
            is not null;
}

/// <summary>Formats one property of a record.</summary>
internal abstract class PropertyFormatter(string name)
{
    /// <summary>The text before the value.</summary>
    public string Label { get; } = name + "=";

    /// <summary>Appends this property's value from the given record.</summary>
    public abstract void Write(object record, MessageLine line, int depth);

    /// <summary>Creates the formatter for a property.</summary>
    public static PropertyFormatter Of(Type record, PropertyInfo property)
    {
        PropertyInfo read = property.GetCustomAttribute<WrittenAsAttribute>() is { } other
            ? record.GetProperty(
                other.Property,
                BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
            )!
            : property;
        return (PropertyFormatter)
            Activator.CreateInstance(
                (record.IsValueType ? typeof(StructProperty<,>) : typeof(ClassProperty<,>)).MakeGenericType(
                    record,
                    read.PropertyType
                ),
                property.Name,
                read
            )!;
    }

    private sealed class ClassProperty<TRecord, TValue>(string name, PropertyInfo property)
        : PropertyFormatter(name)
        where TRecord : class
    {
        private readonly Func<TRecord, TValue> _getValue = property.GetMethod!.CreateDelegate<
            Func<TRecord, TValue>
        >();

        public override void Write(object record, MessageLine line, int depth) =>
            line.Append(_getValue(Unsafe.As<TRecord>(record)), depth);
    }

    private sealed class StructProperty<TRecord, TValue>(string name, PropertyInfo property)
        : PropertyFormatter(name)
        where TRecord : struct
    {
        private readonly Getter _getValue = property.GetMethod!.CreateDelegate<Getter>();

        private delegate TValue Getter(ref TRecord record);

        public override void Write(object record, MessageLine line, int depth) =>
            line.Append(_getValue(ref Unsafe.Unbox<TRecord>(record)), depth);
    }
}
