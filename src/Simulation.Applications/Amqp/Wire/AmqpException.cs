using System.Text.Json;

namespace Simulation.Applications.Amqp.Wire;

/// <summary>The reply codes of AMQP 0-9-1. Those from 400 to 499 close only a channel.</summary>
internal enum ReplyCode
{
    NoRoute = 312,
    ConnectionForced = 320,
    AccessRefused = 403,
    NotFound = 404,
    ResourceLocked = 405,
    PreconditionFailed = 406,
    FrameError = 501,
    SyntaxError = 502,
    CommandInvalid = 503,
    ChannelError = 504,
    UnexpectedFrame = 505,
    NotAllowed = 530,
    NotImplemented = 540,
}

/// <summary>An error with which RabbitMQ closes a client's channel or connection.</summary>
internal sealed class AmqpException(ReplyCode code, string text)
    : Exception($"{JsonNamingPolicy.SnakeCaseUpper.ConvertName(code.ToString())} - {text}")
{
    public bool ClosesConnection => (int)code is < 400 or >= 500;

    public static AmqpException Precondition(string text) => new(ReplyCode.PreconditionFailed, text);

    /// <summary>Returns the method that reports the error, given the method that caused it.</summary>
    public AmqpWriter ToClose(Method cause) =>
        new AmqpWriter(ClosesConnection ? Method.ConnectionClose : Method.ChannelClose)
            .Short((int)code)
            .ShortString(Message)
            .Long((int)cause);
}

/// <summary>Thrown when a client uses a feature that RabbitMQ has and simlab lacks. The message names it.</summary>
internal sealed class UnsupportedFeatureException(string feature) : Exception(feature);
