namespace Simulation.Kernel.Networking;

/// <summary>A request or reply of an operation that its client may try several times.</summary>
internal interface ITryMessage
{
    /// <summary>The operation and its step, which are the same in every try and in the replies.</summary>
    (int Operation, int Step) Exchange { get; }
}

/// <summary>A request that names the try to which it belongs.</summary>
internal interface ITryRequest : ITryMessage
{
    /// <summary>Zero for the first try, and unique in the run for each retry or hedge.</summary>
    int TryId { get; }

    /// <summary>Whether the client has closed its earlier tries, so that it ignores their replies.</summary>
    bool ReplacesEarlierTries { get; }
}

/// <summary>A reply that can name the try which it answers.</summary>
internal interface ITryReply : ITryMessage
{
    /// <summary>
    /// The request's <see cref="ITryRequest.TryId"/>, or null to let <see cref="Nodes.ReceivedRetries"/> set it.
    /// </summary>
    int? TryId { get; }

    /// <summary>Returns a copy that answers a try.</summary>
    ITryReply WithTryId(int tryId);
}
