using System.Text;
using Simulation.Kernel.Randomness;

namespace Simulation.KnownAnswers.Monitoring;

/// <summary>Generates random PromQL queries over the series of <see cref="PromqlTrial"/>.</summary>
/// <remarks>
/// Prometheus 2 includes a sample on the left edge of a range and Prometheus 3 does not. No range here is a multiple
/// of five seconds, so no sample is on an edge and both versions give the same results.
/// </remarks>
internal static class PromqlGrammar
{
    /// <summary>The alternatives of each symbol, such as $V, separated by semicolons.</summary>
    private static readonly Dictionary<char, string[]> Rules = new Dictionary<char, string>
    {
        // Vectors: any, without nested vectors, and with one series per instance.
        ['V'] =
            "$L;$A($V);$A $B ($V);$A($V) $B;group $B ($V);quantile $B ($Q, $V);$V $O $S;$S $O ($V);-($V);"
            + "($V) $C $N;$N $C bool ($V);($V) $T ($V);($V) $T $M ($V);$I $O $I;$I $C $M $I;$F($V);"
            + "sum by (job) ($V) $O on (job) busy;$I $O on (job) group_left (version) busy;"
            + "busy $C ignoring (instance, version) group_right $I;clamp($V, $N, $N);clamp_min($V, $S);"
            + "clamp_max($V, $N);absent($V);$W(($I)[$R:$P]$D);"
            + "label_replace($V, \"host\", \"${1}-$2\", \"instance\", \"(.)(1|3)\");"
            + "label_join($V, \"host\", \"/\", \"job\", \"code\")",
        ['L'] =
            "$I;$I;requests$X$D;$U(requests$X[$R]$D);vector($S);absent(up$X);absent_over_time(queue$X[$R]);"
            + "topk $B (2, queue$D);bottomk(1, queue$X);$G(queue$X);round(queue, 0.5);queue % 7;queue ^ 2;"
            + "histogram_quantile($Q, rate(latency_bucket[$R]));2 ^ -up ^ 0.5;exp(queue / 50);"
            + "histogram_quantile($Q, sum by (le) (increase(latency_bucket[$R]$D)));"
            + "label_replace(queue, \"instance\", \"x\", \"job\", \"a.*\")",
        ['I'] =
            "up$X;queue$X$D;sum without (code) ($U(requests[$R]));$W(queue$X[$R]$D);$H(queue$X[$R]$D);"
            + "quantile_over_time($Q, queue[$R]);predict_linear(queue[$R]$D, 600);changes(up[$R]);ln(queue)",
        ['S'] = "$N;$N;time();scalar(sum(queue$X));($N $O $N);($N > bool $N)",
        ['N'] = "0;1;0.37;2.5;17.3;1e3;4.1e-2;0x1F",
        ['Q'] = "0.1;0.5;0.95;1",
        ['A'] = "sum;avg;min;max;count;SUM",
        ['B'] = "by (job);by (job, code);by ();without (instance);without (code, le,)",
        ['M'] = "on (job);on (job, instance);on ();ignoring (code);ignoring (instance)",
        ['O'] = "+;-;*;/",
        ['C'] = ">;>=;<;<=;==;!=",
        ['T'] = "and;or;unless",
        ['F'] = "abs;sort;sort_desc",
        ['G'] = "ceil;floor;round;sgn;sqrt;log2;log10;stddev;stdvar",
        ['U'] = "rate;rate;increase;irate;resets",
        ['H'] = "delta;idelta;deriv;stddev_over_time;stdvar_over_time",
        ['W'] =
            "avg_over_time;min_over_time;max_over_time;sum_over_time;count_over_time;last_over_time;present_over_time",
        ['X'] = ";;;{job=\"api\"};{job!=\"api\"};{instance=~\"i[12]\"};{instance!~\"i1|i4\",};{job=~\"we\"}",
        ['R'] = "16s;46s;1m1s;2m31s;301s",
        ['P'] = "20s;35s;",
        ['D'] = ";;; offset 1m; offset 1m35s",

        // Alert conditions, which never fail to evaluate.
        ['E'] =
            "up$X == 0;$I > $N;$A $B ($I) $C $N;job:errors:ratio > 0.5;absent(queue$X > 40);queue > 30 and up == 1",
    }.ToDictionary(rule => rule.Key, rule => rule.Value.Split(';'));

    public static string Query(RandomStream random) => Expand("$V", random, depth: 3);

    public static string AlertCondition(RandomStream random) => Expand("$E", random, depth: 0);

    private static string Expand(string template, RandomStream random, int depth)
    {
        var text = new StringBuilder();
        for (int index = 0; index < template.Length; index++)
        {
            if (template[index] != '$' || !char.IsAsciiLetter(template[index + 1]))
            {
                text.Append(template[index]);
                continue;
            }

            char symbol = template[++index];
            string[] choices = Rules[symbol == 'V' && depth <= random.NextBelow(3) ? 'L' : symbol];
            text.Append(Expand(choices[random.NextBelow(choices.Length)], random, depth - 1));
        }

        return text.ToString();
    }
}
