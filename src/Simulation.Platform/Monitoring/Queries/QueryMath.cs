using Simulation.Kernel.Randomness;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>Math functions that accept any value and give the same result on every machine.</summary>
internal static class QueryMath
{
    /// <summary>Returns the larger value. As in Go, positive infinity is larger than NaN.</summary>
    public static double Max(double x, double y) =>
        double.IsPositiveInfinity(double.MaxNumber(x, y)) ? double.PositiveInfinity : Math.Max(x, y);

    /// <summary>Returns the smaller value. As in Go, negative infinity is smaller than NaN.</summary>
    public static double Min(double x, double y) => -Max(-x, -y);

    /// <summary>Returns the natural logarithm.</summary>
    public static double Log(double x) =>
        x == 0 ? double.NegativeInfinity
        : x < 0 ? double.NaN
        : double.IsSubnormal(x) ? Log(Math.ScaleB(x, 64)) - (64 * Log(2))
        : double.IsFinite(x) ? PortableMath.Log(x)
        : x;

    /// <summary>Returns e to the power of x.</summary>
    public static double Exp(double x) =>
        Math.Abs(x) <= 700 ? PortableMath.Exp(x)
        : double.IsNaN(x) ? x
        : Power(PortableMath.Exp(Math.Clamp(x / 2, -700, 700)), 2);

    /// <summary>Returns x to the power of y. Small whole powers of whole numbers are exact.</summary>
    public static double Power(double x, double y)
    {
        if (!double.IsInteger(y))
        {
            double size = double.IsInfinity(x) || double.IsInfinity(y) ? Math.Abs(x) : x;
            return size == 1 ? 1 : Exp(y * Log(size));
        }

        double result = 1;
        for (double left = Math.Abs(y); left > 0; left = Math.Floor(left / 2))
        {
            result *= left % 2 == 1 ? x : 1;
            x *= x;
        }

        return y < 0 ? 1 / result : result;
    }
}
