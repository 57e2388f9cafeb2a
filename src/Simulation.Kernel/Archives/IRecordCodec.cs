namespace Simulation.Kernel.Archives;

/// <summary>Turns records into bytes and back, so that old ones need no memory.</summary>
public interface IRecordCodec<T>
{
    /// <summary>Is told which records it is about to write; they are old, and far from the processor.</summary>
    void Expect(ReadOnlySpan<T> records) { }

    /// <summary>Writes all that a record holds.</summary>
    void Write(PackedWriter writer, T record);

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    T Read(ref PackedReader reader);
}
