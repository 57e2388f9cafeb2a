using Simulation.Runtime;

namespace Simulation.Applications.Tests;

public sealed class RuntimeCacheTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private RuntimeCache Cache => new(_folder.Path);

    [Fact]
    public void An_entry_is_built_once_in_a_folder_that_only_its_owner_can_access()
    {
        string entry = Cache.GetOrBuild("entry", Write("first"));

        Assert.Equal(entry, Cache.GetOrBuild("entry", Write("second")));
        Assert.Equal("first", Read(entry));
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal("700", Convert.ToString((int)File.GetUnixFileMode(Cache.EntriesDirectory), 8));
        }
    }

    [Fact]
    public void The_first_of_two_concurrent_builds_wins()
    {
        string entry = Cache.GetOrBuild("entry", temporary =>
        {
            Write("slower")(temporary);
            Cache.GetOrBuild("entry", Write("faster"));
        });

        Assert.Equal("faster", Read(entry));
        Assert.Equal([entry], Directory.GetDirectories(Cache.EntriesDirectory));
    }

    [Fact]
    public void A_failed_build_leaves_nothing_behind()
    {
        Assert.Throws<FormatException>(() => Cache.GetOrBuild("entry", _ => throw new FormatException()));

        Assert.Empty(Directory.GetFileSystemEntries(Cache.EntriesDirectory));
    }

    [Fact]
    public void An_entry_that_has_lost_a_file_is_rebuilt()
    {
        File.Delete(Path.Combine(Cache.GetOrBuild("entry", Write("first")), "file"));

        Assert.Equal("second", Read(Cache.GetOrBuild("entry", Write("second"))));
    }

    [Theory]
    [InlineData("")]
    [InlineData("\0\0\0\0\0")]
    public void An_entry_with_a_damaged_file_is_rebuilt(string damaged)
    {
        Write(damaged)(Cache.GetOrBuild("entry", Write("first")));

        Assert.Equal("second", Read(Cache.GetOrBuild("entry", Write("second"))));
    }

    [Fact]
    public void The_folder_of_a_killed_build_is_deleted()
    {
        string entry = Cache.GetOrBuild("entry", Write("first"));
        string killed = Path.Combine(Cache.EntriesDirectory, "building-1");
        Write("half")(Directory.CreateDirectory(killed).FullName);
        File.WriteAllText(killed + ".lock", "");

        Cache.GetOrBuild("entry", Write("second"));

        Assert.Equal([entry], Directory.GetFileSystemEntries(Cache.EntriesDirectory));
    }

    [Fact]
    public void Building_deletes_the_entries_that_were_not_used_for_two_weeks()
    {
        string unused = Cache.GetOrBuild("unused", Write("a"));
        string recent = Cache.GetOrBuild("recent", Write("b"));
        File.SetLastWriteTimeUtc(Path.Combine(unused, "files.txt"), DateTime.UtcNow.AddDays(-15));

        string built = Cache.GetOrBuild("built", Write("c"));

        Assert.Equal(
            [built, recent],
            Directory.GetDirectories(Cache.EntriesDirectory).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void A_cache_that_is_not_writable_names_its_folder_and_the_variable()
    {
        string file = Path.Combine(_folder.Path, "file");
        File.WriteAllText(file, "");

        var failure = Assert.Throws<RuntimeSetupException>(() =>
            new RuntimeCache(file).GetOrBuild("entry", Write("a"))
        );

        Assert.Contains(file, failure.Message, StringComparison.Ordinal);
        Assert.Contains("SIMLAB_CACHE", failure.Message, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private static Action<string> Write(string text) =>
        entry => File.WriteAllText(Path.Combine(entry, "file"), text);

    private static string Read(string entry) => File.ReadAllText(Path.Combine(entry, "file"));
}
