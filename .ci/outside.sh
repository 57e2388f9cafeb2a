# The stages that depend on other software, or measure this machine. Sourced by .ci/run.

# The rows of validate-real that may stay unknown with CI=true, each with its reason.
undecided_rows=(
    # The real latency includes the processing time of PostgreSQL and of the relays that delay its links. On shared
    # cores that is 10 to 15 ms, which puts the median on the upper limit of the accepted range.
    'real-postgres-standby, mode semi-sync: median write latency'
)

# NuGet reports nothing if no package source has vulnerability data, so a package with a known advisory is tried first.
stage_audit() {
    local audit=(--force -v quiet -p:NuGetAudit=true -p:NuGetAuditMode=all)
    mkdir "$scratch/audit"
    cat >"$scratch/audit/Vulnerable.csproj" <<'XML'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
  <ItemGroup><PackageReference Include="Newtonsoft.Json" Version="12.0.3" /></ItemGroup>
</Project>
XML
    dotnet restore "$scratch/audit" "${audit[@]}" >"$scratch/audit.log" || fail "$(cat "$scratch/audit.log")"
    if grep -q 'NU190[1-4]' "$scratch/audit.log"; then
        dotnet restore Simulation.sln "${audit[@]}" --artifacts-path "$scratch/audit/artifacts"
    else
        note_skipped "NuGet's audit, because no package source of this machine provides vulnerability data"
    fi
}

stage_real-servers() {
    PATH=$PATH:$conda_path
    compare_real_software
    compare_real_commits
    compare_real_bursts
}

compare_real_software() {
    local options=() software
    if [ "${CI:-}" = true ]; then
        options=(--strict "${undecided_rows[@]/#/--allow-unknown=}")
        for software in postgres patroni mongodb redis etcd rabbitmq prometheus kubernetes; do
            is_required "$software" || options+=("--allow-missing=real-$software")
        done
    fi
    simlab validate-real --runs 1 "${options[@]}"
}

# Measures the order of a commit on real servers, and compares the models with the new values.
compare_real_commits() {
    local software products=()
    for software in postgres mysql mongodb redis etcd; do
        if is_allowed_missing "$software"; then
            note_skipped "the commits of $software, because it may be missing"
        else
            products+=("$software")
        fi
    done
    [ ${#products[@]} -gt 0 ] || return 0
    python3 -B tests/Throughput/commit_order.py "$scratch/commits" "${products[@]}" --commits 30
    SIMLAB_COMMITS="$scratch/commits" run_tests --project tests/Simulation.Tests \
        --filter-method '*.RecordedCommitOrderTests.Commits_*'
}

# Measures how fast real replicas apply a burst, and compares the models with the new values.
compare_real_bursts() {
    local software
    for software in postgres mysql; do
        if is_allowed_missing "$software"; then
            note_skipped "the bursts of $software, because it may be missing"
        else
            python3 -B tests/Throughput/apply_rate.py "$scratch/bursts" "$software" --rounds 1
        fi
    done
    [ -d "$scratch/bursts" ] || return 0
    SIMLAB_BURSTS="$scratch/bursts" run_tests --project tests/Simulation.Tests \
        --filter-method '*.RecordedApplyRateTests.Rates_*'
}

benchmark() {
    tests/Simulation.Benchmarks/bin/Release/net11.0/Simulation.Benchmarks "$@"
}

stage_benchmarks() {
    benchmark request-response --nodes 100 --messages 1000000
    benchmark tiny
    benchmark caches --accesses 1000000
    benchmark raft --rounds 1
    benchmark services --rounds 1 --seconds 20
    benchmark tiny-trials
    benchmark backlogs --rounds 1 --seconds 10
    benchmark pipelines --rounds 1 --days 1
    benchmark shrink --only raft-local-reads --seconds 10
    benchmark campaigns --trials 500 --rounds 1
    simlab bench --quick --no-build --filter machine/pulse --beside event-heap
}

# Runs the README's two commands as written, in a clone of HEAD that is made with the defaults of Git for Windows.
stage_fresh-clone() {
    git clone --quiet -c core.autocrlf=true -c core.symlinks=false . "$scratch/clone"
    cd "$scratch/clone"
    code_block sh README.md >"$scratch/readme.sh"
    grep -qx 'dotnet test' "$scratch/readme.sh" || fail "the README's first code block has no test command"
    env --default-signal=INT bash -ex "$scratch/readme.sh"
}

# Unpacks Debian's arm64 libraries into a folder, without adding the architecture to this machine.
unpack_arm64_libraries() {
    local package apt=(apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o APT::Sandbox::User=root
        -o Dir::State="$1/apt" -o Dir::State::status=/dev/null -o Dir::Cache="$1/apt")
    mkdir -p "$1/apt/lists/partial"
    "${apt[@]}" update
    (cd "$1/apt" && "${apt[@]}" download libc6 libgcc-s1 libstdc++6 libssl3 zlib1g)
    for package in "$1"/apt/*.deb; do
        dpkg-deb --extract "$package" "$1"
    done
}

# Compares the fingerprints of a few scenarios on an emulated linux-arm64 with the recorded ones.
stage_arm64() {
    local name expected actual
    command -v qemu-aarch64 >/dev/null || install_packages qemu-user
    unpack_arm64_libraries "$scratch/arm64-root"
    dotnet publish src/Simulation.Cli -c Release -r linux-arm64 --self-contained --nologo -v quiet -o "$scratch/arm64"
    for name in hello-partition crash-and-recover isolation-ladder poison-message dns-ttl; do
        expected=$(awk -v name="$name" -F '\t' '$1 == name { print $6 }' tests/data/fingerprints.tsv)
        qemu-aarch64 -L "$scratch/arm64-root" "$scratch/arm64/simlab" run "scenarios/$name.yaml" --no-report --output json \
            >"$scratch/arm64.json" || [ $? -eq 1 ]
        actual=$(python3 -c 'import json, sys; [print(run["fingerprint"]) for run in json.load(sys.stdin)["runs"]]' <"$scratch/arm64.json")
        [[ -n $expected && $actual = "$expected" ]] || fail "$name has other fingerprints on arm64: $actual"
        echo "$name: $(wc -l <<<"$actual") fingerprints match"
    done
}
