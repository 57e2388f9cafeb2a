namespace Simulation.Language.Problems;

/// <summary>
/// A range within one line of a file. Lines and columns start at 1, and line 0 means no position.
/// </summary>
public readonly record struct SourceSpan(string File, int Line, int Column, int Length)
{
    /// <summary>Whether the source is not a file, as for a key that <c>--set</c> wrote.</summary>
    internal bool IsOutside => Line == 0;

    /// <summary>Whether the source is a command-line flag, and not a whole file without a position.</summary>
    internal bool IsFlag { get; private init; }

    /// <summary>Creates a span for a source that is not a file, such as the command line.</summary>
    public static SourceSpan Outside(string source) => new(source, 0, 0, 0);

    /// <summary>Creates a span for a command-line flag, given with its argument.</summary>
    internal static SourceSpan OfFlag(string flag) => Outside(flag) with { IsFlag = true };

    /// <summary>Returns the part of the span at a zero-based offset.</summary>
    public SourceSpan Part(int offset, int length) => this with { Column = Column + offset, Length = length };

    /// <summary>Returns whether another span starts inside this one.</summary>
    public bool Holds(SourceSpan other) =>
        File == other.File && Line == other.Line && other.Column >= Column && other.Column < Column + Length;

    /// <summary>Formats the span as <c>file:line:column</c>, or only the file if it has no position.</summary>
    public override string ToString() => Line == 0 ? File : $"{File}:{Line}:{Column}";
}
