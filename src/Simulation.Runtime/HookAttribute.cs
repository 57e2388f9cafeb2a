namespace Simulation.Runtime;

/// <summary>
/// Marks a static method that replaces a framework method on application threads. The hook takes the instance, if
/// any, and as many of the leading parameters as it needs. It may declare any reference type as <c>object</c>.
/// </summary>
/// <param name="type">The full name of the framework type.</param>
/// <param name="method">
/// The method's name, which selects all overloads, or its name and the start of its parameter list, as in
/// <c>Join(Int32)</c> or <c>Send(SafeSocketHandle,Byte[]</c>.
/// </param>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class HookAttribute(string type, string method) : Attribute
{
    /// <summary>The name of the assembly that defines <see cref="object"/>.</summary>
    public const string CoreLibrary = "System.Private.CoreLib";

    public string Type => type;

    public string Method => method;

    /// <summary>The name of the framework assembly that defines the type.</summary>
    public string Assembly { get; set; } = CoreLibrary;

    /// <summary>Whether the framework method still runs after the hook. Such a hook returns nothing.</summary>
    public bool RunsBefore { get; set; }

    /// <summary>
    /// The name of a predicate in the hook's class, or null. The hook is skipped if the predicate returns false.
    /// The predicate takes leading parameters as a hook does.
    /// </summary>
    public string? When { get; set; }

    /// <summary>Whether only some operating systems have the method with this signature.</summary>
    public bool IsPlatformSpecific { get; set; }
}
