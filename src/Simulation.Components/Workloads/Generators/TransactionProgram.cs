using Simulation.Components.Transactions;
using Simulation.Histories;

namespace Simulation.Components.Workloads.Generators;

/// <summary>The client-side logic of one transaction.</summary>
/// <param name="opening">The steps that are known before the transaction starts; at least one.</param>
internal class TransactionProgram(IReadOnlyList<TransactionStep> opening)
{
    /// <summary>The steps that are known before the transaction starts.</summary>
    public IReadOnlyList<TransactionStep> Opening => opening;

    /// <summary>Whether later steps depend on the results of the opening steps.</summary>
    public virtual bool IsInteractive => false;

    /// <summary>
    /// Returns the remaining steps of an interactive transaction, an empty list to commit immediately, or null to
    /// abort.
    /// </summary>
    /// <param name="results">The result of each opening step.</param>
    public virtual IReadOnlyList<TransactionStep>? After(IReadOnlyList<Value> results) => [];

    /// <summary>
    /// Converts the result of a read to the value that the client uses. By default, returns it unchanged.
    /// </summary>
    public virtual Value Understand(Value read) => read;
}
