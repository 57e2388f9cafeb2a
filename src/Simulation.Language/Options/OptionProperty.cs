using System.ComponentModel;
using System.Reflection;
using System.Runtime.CompilerServices;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;

namespace Simulation.Language.Options;

/// <summary>Describes one key of an options record, based on its property.</summary>
internal sealed record OptionProperty
{
    private static readonly ConditionalWeakTable<Type, IReadOnlyList<OptionProperty>> Cache = [];

    private OptionProperty(PropertyInfo property, OptionAttribute attribute)
    {
        Property = property;
        Attribute = attribute;
        Key = attribute.Key ?? KebabCase.Of(property.Name);
        OtherKeys = property.GetCustomAttribute<AlsoWrittenAttribute>()?.Spellings ?? [];
        Type = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;
        IsRequired = property.IsDefined(typeof(RequiredMemberAttribute));
        IsNullable =
            Type != property.PropertyType
            || new NullabilityInfoContext().Create(property).WriteState == NullabilityState.Nullable;
    }

    /// <summary>The key in the scenario file.</summary>
    public string Key { get; internal init; }

    /// <summary>The other spellings of <see cref="Key"/> that a scenario may use.</summary>
    internal IReadOnlyList<string> OtherKeys { get; private init; }

    /// <summary>The property that takes the value.</summary>
    public PropertyInfo Property { get; }

    /// <summary>The property's option attribute.</summary>
    public OptionAttribute Attribute { get; }

    /// <summary>The value's type, unwrapped if it is nullable.</summary>
    public Type Type { get; }

    /// <summary>Whether the key is required.</summary>
    public bool IsRequired { get; }

    /// <summary>Whether a file must have the key, because the loader cannot fill it in.</summary>
    internal bool MustBeWritten => IsRequired && Attribute.Default is null;

    /// <summary>Whether the value may be null, which is written <c>off</c>.</summary>
    public bool IsNullable { get; }

    /// <summary>Whether a null value turns the option off, as opposed to selecting a default that is on.</summary>
    internal bool IsOffWhenNull =>
        Attribute.Default is null or "off" or "unlimited" or "none" or "never" or "false" or "0s"
        || Attribute.Default.StartsWith("off,", StringComparison.Ordinal);

    /// <summary>Returns the option's value in a record. A section that is on by default is never null.</summary>
    internal object? EffectiveValueIn(object record) =>
        Property.GetValue(record) ?? (Attribute.Default == "{}" ? Activator.CreateInstance(Type) : null);

    /// <summary>Describes a value of the option. Null means the option's effective default.</summary>
    internal string DescribeValue(object? value) =>
        value switch
        {
            null or "" when Attribute.Default is { } effective => effective,
            System.Collections.ICollection { Count: 0 } when MapValueOf(Type) is not null => "{}",
            System.Collections.ICollection { Count: 0 } when Attribute.Default is { } effective => effective,
            _ => QuantityParsers.Write(value),
        };

    /// <summary>Returns the options of a record in declaration order, with inherited ones first.</summary>
    public static IReadOnlyList<OptionProperty> Of(Type optionsType) =>
        Cache.GetValue(optionsType, DeclaredOptionsOf);

    /// <summary>Returns whether a type is a nested options record.</summary>
    public static bool IsRecord(Type type) =>
        type.IsClass
        && type != typeof(string)
        && !typeof(Distribution).IsAssignableFrom(type)
        && ElementOf(type) is null;

    /// <summary>
    /// Returns the option that a scalar sets in place of the whole record, as <c>rebuild: 40s</c> does for
    /// <c>rebuild: {at: 40s}</c>. Null if the record has no <see cref="DefaultPropertyAttribute"/>.
    /// </summary>
    internal static OptionProperty? ShorthandOf(Type record) =>
        record.GetCustomAttribute<DefaultPropertyAttribute>() is { } main
            ? Of(record).First(option => option.Property.Name == main.Name)
            : null;

    /// <summary>Returns the element type of a list, or null if the type is not a list.</summary>
    public static Type? ElementOf(Type type) =>
        type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IReadOnlyList<>)
            ? type.GetGenericArguments()[0]
            : null;

    /// <summary>Returns the value type of a map with string keys, or null if the type is not such a map.</summary>
    public static Type? MapValueOf(Type type) =>
        ElementOf(type) is { IsGenericType: true } pair
        && pair.GetGenericTypeDefinition() == typeof(KeyValuePair<,>)
        && pair.GetGenericArguments()[0] == typeof(string)
            ? pair.GetGenericArguments()[1]
            : null;

    private static IReadOnlyList<OptionProperty> DeclaredOptionsOf(Type optionsType)
    {
        var properties = new List<OptionProperty>();
        for (Type? type = optionsType; type is not null; type = type.BaseType)
        {
            const BindingFlags Own = BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly;
            properties.InsertRange(
                0,
                type.GetProperties(Own)
                    .OrderBy(property => property.MetadataToken)
                    .Select(property => (property, attribute: property.GetCustomAttribute<OptionAttribute>()))
                    .Where(pair => pair.attribute is not null)
                    .Select(pair => new OptionProperty(pair.property, pair.attribute!))
            );
        }

        // A derived record may have its own option with the name that another one accepts.
        string[] keys = [.. properties.Select(one => one.Key)];
        return properties.ConvertAll(one =>
            one with
            {
                OtherKeys = [.. one.OtherKeys.Except(keys, StringComparer.Ordinal)],
            }
        );
    }
}
