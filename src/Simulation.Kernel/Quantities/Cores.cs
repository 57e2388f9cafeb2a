using System.Globalization;

namespace Simulation.Kernel.Quantities;

/// <summary>An amount of CPU capacity, like a Kubernetes CPU request.</summary>
/// <param name="Thousandths">The capacity in millicores.</param>
internal readonly record struct Cores(int Thousandths)
{
    private const int CoresMax = 100_000;

    /// <summary>Parses cores such as <c>2</c> or <c>0.5</c>, or millicores such as <c>500m</c>.</summary>
    public static bool Try(string text, out Cores value, out string problem)
    {
        bool isMillicores = text.EndsWith('m');
        bool isRead = QuantityText.TryNumber(isMillicores ? text[..^1] : text, out decimal number);
        decimal thousandths = isMillicores ? number : number * 1_000;
        bool isWhole = isRead && thousandths is > 0 and <= CoresMax * 1_000 && thousandths % 1 == 0;
        value = new Cores(isWhole ? (int)thousandths : 0);
        problem = isWhole ? "" : "write cores such as 2, 0.5 or 500m, which is half a core";
        return isWhole;
    }

    /// <inheritdoc/>
    public override string ToString() =>
        Thousandths % 1_000 == 0
            ? (Thousandths / 1_000).ToString(CultureInfo.InvariantCulture)
            : Thousandths.ToString(CultureInfo.InvariantCulture) + "m";
}
