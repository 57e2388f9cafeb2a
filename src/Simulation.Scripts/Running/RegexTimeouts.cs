using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Acornima;
using Jint.Native;

namespace Simulation.Scripts.Running;

/// <summary>Gives a regular expression its timeout just before it is matched.</summary>
/// <remarks>Patterns are compiled without a timeout, because Jint would start a real timer for that.</remarks>
internal static class RegexTimeouts
{
    private static readonly ConditionalWeakTable<Regex, Regex> WithTimeout = [];

    /// <summary>Matches a pattern, and retries a real-time timeout until the match has had its CPU time.</summary>
    public static JsValue Match(JsValue pattern, Func<JsValue> match)
    {
        Apply(pattern);
        TimeSpan deadline = ThreadCpuClock.Now + ScriptLimits.RegexTimeout;
        while (true)
        {
            try
            {
                return match();
            }
            catch (RegexMatchTimeoutException) when (ThreadCpuClock.Now < deadline)
            {
                // The process was suspended, or it shared its core.
            }
        }
    }

    private static void Apply(JsValue value)
    {
        if (value is not JsRegExp pattern)
        {
            return;
        }

        if (pattern.ParseResult.ConversionResult is not (null or Regex) and var program)
        {
            // Without the parser's options, Jint's own matcher takes the timeout from the engine's options.
            pattern.ParseResult = RegExpParseResult.ForSuccess(program);
        }
        else if (pattern.Value.MatchTimeout != ScriptLimits.RegexTimeout)
        {
            pattern.Value = WithTimeout.GetValue(pattern.Value, regex => new Regex(
                regex.ToString(),
                regex.Options,
                ScriptLimits.RegexTimeout
            ));
        }
    }
}
