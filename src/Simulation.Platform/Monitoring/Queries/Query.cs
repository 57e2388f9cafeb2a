using System.Text.RegularExpressions;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>The type of a PromQL expression.</summary>
internal enum QueryType
{
    Vector,
    Scalar,
    Matrix,
    Text,
}

/// <summary>The syntax tree of a PromQL query. Durations are in milliseconds.</summary>
internal closed record Query
{
    private Query() { }

    public virtual QueryType Type => QueryType.Vector;

    /// <summary>The operands or arguments.</summary>
    public virtual IEnumerable<Query> Children => [];

    /// <summary>This expression and all that are nested in it.</summary>
    public IEnumerable<Query> Descendants => Children.SelectMany(child => child.Descendants).Prepend(this);

    /// <summary>The number of times that subqueries evaluate the innermost expression.</summary>
    public virtual long StepCount => Children.Select(child => child.StepCount).DefaultIfEmpty(1).Max();

    /// <summary>Returns the age of the oldest sample that the query can read.</summary>
    public virtual long Reach(long lookback) =>
        Children.Select(child => child.Reach(lookback)).DefaultIfEmpty().Max();

    /// <summary>A number literal.</summary>
    public sealed record Number(double Value) : Query
    {
        public override QueryType Type => QueryType.Scalar;
    }

    /// <summary>A string literal. <c>Pattern</c> is set if a function uses it as a regular expression.</summary>
    public sealed record Text(string Value, Regex? Pattern = null) : Query
    {
        public override QueryType Type => QueryType.Text;
    }

    /// <summary>An instant vector selector.</summary>
    public sealed record Series(string Name, IReadOnlyList<LabelFilter> Filters, long Offset = 0) : Query
    {
        public override long Reach(long lookback) => Offset + lookback;
    }

    /// <summary>A range selector, or a subquery if it has a step.</summary>
    public sealed record Range(Query Of, long Length, long? Step, long Offset = 0) : Query
    {
        public override QueryType Type => QueryType.Matrix;

        public override IEnumerable<Query> Children => [Of];

        public override long StepCount => Math.Max(1, Length / Step ?? 1) * Of.StepCount;

        public override long Reach(long lookback) =>
            Offset + Length + (Step is null ? 0 : Of.Reach(lookback));
    }

    /// <summary>A function call.</summary>
    public sealed record Call(QueryFunction Function, IReadOnlyList<Query> Arguments) : Query
    {
        public override QueryType Type => Function.Result;

        public override IEnumerable<Query> Children => Arguments;
    }

    /// <summary>An aggregation. <c>topk</c>, <c>bottomk</c> and <c>quantile</c> have a parameter.</summary>
    public sealed record Aggregation(string Operator, Query? Parameter, Query Of, Grouping Grouping) : Query
    {
        /// <summary>Whether the result consists of input series with all their labels.</summary>
        public bool SelectsSeries => Operator is "topk" or "bottomk";

        public override IEnumerable<Query> Children => Parameter is null ? [Of] : [Parameter, Of];
    }

    /// <summary>A binary operation. The operator is written as in PromQL, in lower case.</summary>
    public sealed record Binary(string Operator, Query Left, Query Right) : Query
    {
        public override QueryType Type { get; } =
            Left.Type == QueryType.Scalar ? Right.Type : QueryType.Vector;

        public override IEnumerable<Query> Children => [Left, Right];

        /// <summary>Whether a comparison has the <c>bool</c> modifier.</summary>
        public bool ReturnsBool { get; init; }

        /// <summary>The <c>on</c> or <c>ignoring</c> clause, or null to match on all labels.</summary>
        public Grouping? Matching { get; init; }

        /// <summary>The labels of a <c>group_left</c> or <c>group_right</c> clause, or null if there is none.</summary>
        public IReadOnlyList<string>? Included { get; init; }

        /// <summary>Whether the clause is <c>group_right</c>.</summary>
        public bool IsOneToMany { get; init; }

        public bool IsSetOperation => Operator is "and" or "or" or "unless";

        public bool IsComparison => Operator is ">" or ">=" or "<" or "<=" or "==" or "!=";

        /// <summary>Whether the operation keeps or drops series instead of computing values.</summary>
        public bool IsFilter => IsSetOperation || (IsComparison && !ReturnsBool);
    }
}

/// <summary>A <c>by</c> or <c>on</c> clause, or a <c>without</c> or <c>ignoring</c> clause if it excludes.</summary>
internal sealed record Grouping(IReadOnlyList<string> Labels, bool Excludes)
{
    /// <summary>Returns the labels that identify a series' group.</summary>
    public LabelSet KeyOf(LabelSet labels) =>
        Excludes ? Labels.Aggregate(labels, (rest, name) => rest.Without(name)) : labels.KeepOnly(Labels);
}
