using Simulation.Reports.Files;

namespace Simulation.Tests.Cli;

[Landing]
public sealed class AtomicOutputTests : IDisposable
{
    private const int PageBytes = 4096;

    private readonly OutputFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [SlowTheory]
    [InlineData("run - --no-report --html @/disk/test/old")]
    [InlineData("run - --no-report --summary @/disk")]
    [InlineData("compare - --seeds 2 --html @/disk/test/old")]
    [InlineData("survey - --fault api:down --out @/disk")]
    [InlineData("export @/test/latest --to history --file @/disk/test/old")]
    [InlineData("export @/test/latest --to events --file @/disk/test/old")]
    [InlineData("export @/test/latest --to chrome-trace --file @/disk/test/old")]
    [InlineData("list --reference @/disk/test")]
    [InlineData("new hello-partition --file @/disk/new.yaml", PageBytes)]
    [InlineData("new dotnet-payments --file @/disk/new", PageBytes)]
    public void A_command_changes_nothing_on_a_full_disk(string line, int bytesLeft = 0)
    {
        using var disk = Mount.SmallDisk(_folder["disk"], "256k");
        _folder.Expect(0, "run - --set work=40ms --out @");
        _folder.Sh(
            "mkdir disk/test && cd disk/test && echo old | tee old summary.md topology.svg survey.html README.md"
        );
        disk.Fill(bytesLeft);
        string[] before = _folder.Snapshot("disk");

        string error = _folder.Expect(74, line);

        Assert.Equal(before, _folder.Snapshot("disk"));
        Assert.Contains("No space left", error, StringComparison.Ordinal);
        Assert.DoesNotContain(".simlab-", error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_writer_that_throws_leaves_only_the_earlier_file()
    {
        File.WriteAllText(_folder["a"], "old");
        string[] before = _folder.Snapshot("");

        Assert.Throws<InvalidDataException>(() => AtomicFiles.Write(_folder["a"], stream =>
            {
                stream.Write("new"u8);
                throw new InvalidDataException();
            }));

        Assert.Equal(before, _folder.Snapshot(""));
    }

    [Fact]
    public void A_name_of_the_maximum_length_can_be_written()
    {
        string name = new('n', 255);

        AtomicFiles.Write((_folder[name], "new"));

        Assert.Equal("new", _folder.Read(name));
    }

    [SlowTheory]
    [InlineData("echo old >real; ln -s real link", "link", "real")]
    [InlineData("ln -s absent next; ln -s next link", "link", "absent")]
    [InlineData("mkdir -p a/b; ln -s a/b door; ln -s ../real a/b/link", "door/link", "a/real")]
    public void A_symbolic_link_is_followed(string setup, string link, string target)
    {
        _folder.Sh(setup);

        AtomicFiles.Write((_folder[link], "new"));

        Assert.Equal("new", _folder.Read(target));
        Assert.NotNull(new FileInfo(_folder[link]).LinkTarget);
    }

    [SlowFact]
    public void A_link_in_a_results_folder_is_replaced()
    {
        _folder.Sh("printf old >real; ln -s real link");

        AtomicFiles.Replace(_folder["link"], "new");

        Assert.Equal(("old", "new"), (_folder.Read("real"), _folder.Read("link")));
    }

    [SlowFact]
    public void A_replaced_file_keeps_its_permissions_and_owner()
    {
        const string Access = "stat -c '%a %u %g' a";
        string before = _folder.Sh($"printf old >a; chmod 660 a; chown 1234:5678 a 2>&-; {Access}");
        using StreamReader earlierReader = new(_folder["a"]);

        AtomicFiles.Write((_folder["a"], "new"));

        Assert.Equal(
            (before, "new", "old"),
            (_folder.Sh(Access), _folder.Read("a"), earlierReader.ReadToEnd())
        );
    }

    [SlowFact]
    public async Task A_pipe_receives_the_content()
    {
        _folder.Sh("mkfifo pipe");
        Task<string> read = Task.Run(() => _folder.Sh("timeout 60 cat pipe && test -p pipe"));

        AtomicFiles.Write((_folder["pipe"], "new"));

        Assert.Equal("new", await read);
    }

    [Fact]
    public void A_descriptor_that_is_redirected_to_a_file_receives_the_content()
    {
        Requirement.Linux("/dev/fd");
        using FileStream file = new(_folder["a"], FileMode.Create, FileAccess.ReadWrite, FileShare.ReadWrite);

        AtomicFiles.Write(($"/dev/fd/{file.SafeFileHandle.DangerousGetHandle()}", "new"));

        Assert.Equal(3, file.Length);
    }

    [SlowTheory]
    [InlineData("x")]
    [InlineData("longer than before")]
    public void A_mounted_file_is_overwritten(string text)
    {
        File.WriteAllText(_folder["a"], "old");
        using var mounted = Mount.SingleFile(_folder["a"]);

        AtomicFiles.Write((_folder["a"], text));

        Assert.Equal((text, 1), (_folder.Read("a"), _folder.Snapshot("").Length));
    }

    [SlowFact]
    public void A_mounted_file_is_unchanged_if_the_disk_fills_while_it_grows()
    {
        using var disk = Mount.SmallDisk(_folder["disk"], "1m");
        File.WriteAllText(_folder["disk/a"], "old");
        using var mounted = Mount.SingleFile(_folder["disk/a"]);

        Assert.Throws<IOException>(() => AtomicFiles.Write((_folder["disk/a"], new string('x', 700_000))));

        Assert.Equal("old", _folder.Read("disk/a"));
    }
}
