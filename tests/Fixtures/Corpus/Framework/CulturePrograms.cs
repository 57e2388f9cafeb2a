using System.Globalization;

namespace Corpus;

/// <summary>Cultures and time zones.</summary>
public static class CulturePrograms
{
    private static DateTime Summer => new(2024, 7, 1, 12, 0, 0, DateTimeKind.Utc);

    public static async Task DefaultCulture()
    {
        WriteLine($"set: {CultureInfo.DefaultThreadCurrentCulture is not null}");
        var culture = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        var separator = culture.NumberFormat.NumberDecimalSeparator = Unique();
        CultureInfo.DefaultThreadCurrentCulture = culture;
        Pause();
        WriteLine($"own: {await Task.Run(() => 1.5.ToString()) == $"1{separator}5"}");
    }

    public static async Task GermanFormats()
    {
        WriteLine(1.5);
        CultureInfo.CurrentCulture = new CultureInfo("de-DE");
        await Task.Delay(50);
        WriteLine($"{1234567.891:N2}; {Summer:D}; {decimal.Parse("1.234,5") * 2}");
    }

    public static void TurkishCasing()
    {
        var turkish = new CultureInfo("tr-TR");
        WriteLine(Join(("i".ToUpper(turkish) + "I".ToLower(turkish)).Select(letter => (int)letter)));
        WriteLine(string.Compare("FILE", "file", turkish, CompareOptions.IgnoreCase) == 0);
    }

    public static void Collation()
    {
        string[] words = ["Zebra", "apple", "Äpfel", "Banana"];
        foreach (var name in new[] { "de-DE", "sv-SE", "" })
        {
            WriteLine(
                Join(
                    words
                        .Order(StringComparer.Create(new CultureInfo(name), false))
                        .Select(word => Array.IndexOf(words, word))
                )
            );
        }
    }

    public static void IanaZones()
    {
        var berlin = TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin");
        WriteLine($"{TimeZoneInfo.ConvertTimeFromUtc(Summer, berlin):s}");
        WriteLine($"skipped: {berlin.IsInvalidTime(new DateTime(2024, 3, 31, 2, 30, 0))}");
    }

    public static void WindowsZones()
    {
        WriteLine(TimeZoneInfo.FindSystemTimeZoneById("Eastern Standard Time").GetUtcOffset(Summer));
        WriteLine($"{TimeZoneInfo.TryConvertIanaIdToWindowsId("Europe/Berlin", out var windows)} {windows}");
        WriteLine($"{TimeZoneInfo.TryConvertWindowsIdToIanaId("Tokyo Standard Time", out var iana)} {iana}");
    }

    public static void LocalZone()
    {
        WriteLine($"changed: {TimeZoneInfo.Local.Id == "Asia/Kathmandu"}");
        Environment.SetEnvironmentVariable("TZ", "Asia/Kathmandu");
        TimeZoneInfo.ClearCachedData();
        Pause();
        WriteLine($"{TimeZoneInfo.Local.Id} {Summer.ToLocalTime():s} {DateTimeOffset.Now.Offset}");
    }
}
