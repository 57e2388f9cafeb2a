namespace Simulation.Platform.Monitoring;

/// <summary>An analysis query for a monitoring server.</summary>
/// <param name="Number">The request id, which the reply echoes.</param>
/// <param name="Text">The query that shows whether there is any data.</param>
/// <param name="GoodText">The query that returns the series that satisfy the success condition.</param>
internal sealed record QueryRequest(long Number, string Text, string GoodText);

/// <summary>The reply to <see cref="QueryRequest"/>. <c>IsGood</c> is null if the query fails or has no data.</summary>
internal sealed record QueryResponse(long Number, bool? IsGood);
