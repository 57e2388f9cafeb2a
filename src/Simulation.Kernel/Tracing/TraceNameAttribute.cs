namespace Simulation.Kernel.Tracing;

/// <summary>
/// Keeps fingerprints unchanged when a message type is renamed or moved to another namespace. The fingerprint
/// hashes <see cref="FullName"/> instead of the type's own full name. Trace text shows the type's own name.
/// </summary>
/// <param name="fullName">The former <see cref="Type.FullName"/>, with a <c>+</c> before a nested type.</param>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Struct, Inherited = false)]
public sealed class TraceNameAttribute(string fullName) : Attribute
{
    /// <summary>The name that the fingerprint hashes for this message type.</summary>
    public string FullName { get; } = fullName;
}
