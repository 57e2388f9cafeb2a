namespace Simulation.Components.Products;

/// <summary>A company that runs managed products, and only in its own cloud.</summary>
/// <param name="Title">The usual name of its cloud.</param>
/// <param name="Spellings">The words by which a topology's <c>cloud</c> is recognized as that cloud.</param>
internal sealed record CloudProvider(string Title, IReadOnlyList<string> Spellings)
{
    public static CloudProvider Amazon { get; } = new("AWS", ["aws", "amazon"]);

    public static CloudProvider Google { get; } = new("Google Cloud", ["gcp", "gce", "google"]);

    public static CloudProvider Microsoft { get; } = new("Azure", ["azure", "microsoft"]);

    /// <summary>Returns whether some clouds may all be this provider's. One cloud may have any unknown name.</summary>
    public bool MayOwn(IReadOnlyCollection<string> clouds) =>
        clouds.All(cloud => Of(cloud) == this || (Of(cloud) is null && clouds.Count == 1));

    private static CloudProvider? Of(string cloud) =>
        Array.Find<CloudProvider>([Amazon, Google, Microsoft], one =>
            one.Spellings.Intersect(cloud.Split(' ', '-', '_'), StringComparer.OrdinalIgnoreCase).Any()
        );
}
