# The stage that uses simlab as the README, the guides and the samples do. Sourced by .ci/run.

stage_samples() {
    export SIMLAB_CACHE=$scratch/runtime
    test_readme
    test_results
    if [ "$check" = landing ]; then
        test_one_application_run
    else
        test_package
        (test_new_application)
        test_flash_sale
        (test_application_samples)
        test_simulation_tests
    fi
}

test_readme() {
    build_in_checkout run -c Release --project src/Simulation.Cli -- run scenarios/consistency-under-partition.yaml
    expect_exit 1 simlab compare scenarios/hello-partition.yaml --by protocol --fail-on 'lost-writes worse' --html "$scratch/compared.html"
}

# FingerprintTests checks results/reports, because it simulates those scenarios anyway.
test_results() {
    local file
    simlab list --reference "$scratch/reference"
    diff -r "$scratch/reference" results/reference || fail "results/reference is out of date: run .ci/run update-results"
    # One level of each protocol.
    simlab bench models --quick --out "$scratch/throughput" \
        --model={linearizable,bounded-staleness,causal,eventual,quorum,serializable} >"$scratch/bench.log"
    for file in points.csv costs.csv capacity.csv bottlenecks.csv; do
        [ "$(wc -l <"$scratch/throughput/$file")" -ge 10 ] || fail "simlab bench models --quick wrote too few rows to $file"
        (expect_exit 1 grep -vxFf "results/throughput/$file" "$scratch/throughput/$file") ||
            fail "results/throughput/$file is out of date: run simlab bench models"
    done
    simlab bench ycsb --quick --out "$scratch/throughput" >>"$scratch/bench.log"
    (expect_exit 1 grep -vxFf results/throughput/ycsb.csv "$scratch/throughput/ycsb.csv") ||
        fail "results/throughput/ycsb.csv is out of date: run simlab bench ycsb"
}

# Runs a command, and prints how many methods .NET compiled for it because they are not precompiled.
count_compiled_methods() {
    local list
    list=$(mktemp -p "$scratch")
    DOTNET_JitDisasmSummary=1 DOTNET_JitStdOutFile=$list "$@"
    echo "$(grep -ac Tier0 "$list") methods were compiled at run time"
}

test_package() {
    local layer
    if find "$scratch/packages" -size +65000000c | grep .; then
        fail "a package is larger than 65 MB"
    fi
    (
        cd "$scratch"
        count_compiled_methods expect_exit 1 tool/simlab run hello-partition --quiet
        tool/simlab import --example --out example
        tool/simlab new swarm
        tool/simlab validate swarm.yaml
        count_compiled_methods tool/simlab sweep swarm.yaml --seeds 1..2
    )

    # Build an extension outside the checkout against the library packages, and run it with the installed tool.
    for layer in Kernel Histories Checkers Components Services Messaging Platform; do
        build_in_checkout pack "src/Simulation.$layer" -c Release --nologo -v quiet -o "$scratch/layers"
    done
    mkdir "$scratch/extension"
    cp tests/data/extension/* tests/Simulation.Trial/*.cs "$scratch/extension"
    (
        cd "$scratch/extension"
        # Use an empty package cache, because the usual one may hold older packages with the same version.
        NUGET_PACKAGES="$scratch/cache" dotnet build -c Release --nologo -v quiet \
            -p:RestoreAdditionalProjectSources="$scratch/layers" -p:RestoreFallbackFolders="$HOME/.nuget/packages"
        "$scratch/tool/simlab" run notes.yaml
    )
}

# Builds the guide's application in a new folder, and changes to that folder.
create_application() {
    dotnet new web --output "$1"
    code_block csharp src/docs/dotnet-applications.md >"$1/Program.cs"
    code_block yaml src/docs/dotnet-applications.md >"$1/stock.yaml"
    cd "$1"
    dotnet build --nologo -v quiet
}

# The landing check runs only this first step of test_new_application.
test_one_application_run() {
    (create_application "$scratch/Stock")
    expect_exit 1 simlab run "$scratch/Stock/stock.yaml" --no-report | tee "$scratch/stock.txt"
    grep -q 'FAIL.*linearizable' "$scratch/stock.txt" || fail "the run did not find the planted bug"
}

# Follows the guide: a sweep finds the planted bug in a new project, its seed repeats it, and the fix passes.
test_new_application() {
    local seed fix
    fix=$(code_block cs src/docs/dotnet-applications.md)
    create_application "$scratch/guide/Stock"
    expect_exit 1 simlab sweep stock.yaml --seeds 1..10 | tee sweep.txt
    seed=$(sed -n 's/.*simlab replay .*--seed \([0-9]*\).*/\1/p' sweep.txt | head -n 1)
    expect_exit 1 simlab run stock.yaml --seed "$seed" --verify-determinism
    expect_exit 1 simlab replay stock.yaml --seed "$seed"
    sed -i "/Results.Conflict/,/= change.To;/c $fix" Program.cs
    dotnet build --nologo -v quiet
    simlab sweep stock.yaml --seeds 1..10
}

test_application_samples() {
    cd "$scratch"
    simlab new dotnet-payments
    dotnet build dotnet-payments --nologo -v quiet
    expect_exit 1 simlab sweep dotnet-payments/payments.yaml --seeds 1..20
    simlab sweep dotnet-payments/payments.yaml --seeds 1..10 --set deduplicate=true
    simlab new dotnet-akka-cluster
    dotnet build dotnet-akka-cluster --nologo -v quiet
    expect_exit 1 simlab run dotnet-akka-cluster/first-seed-node.yaml
    simlab new dotnet-postgres
    dotnet build dotnet-postgres --nologo -v quiet
    expect_exit 1 simlab run dotnet-postgres/failover.yaml --seed 2
    simlab run dotnet-postgres/failover.yaml --seed 2 --set synchronous=true
    simlab new dotnet-redis
    dotnet build dotnet-redis --nologo -v quiet
    expect_exit 1 simlab run dotnet-redis/lock.yaml --seed 3
    simlab new dotnet-aspire
    simlab import dotnet-aspire/Shop.AppHost
    expect_exit 1 simlab run dotnet-aspire/dual-write.yaml --seed 2
    simlab run dotnet-aspire/dual-write.yaml --seed 2 --set outbox=true
}

# An application on real servers and a script on their models must meet the same expectations.
test_flash_sale() {
    cp -r tests/data/flash-sale "$scratch"
    dotnet build "$scratch/flash-sale" --nologo -v quiet
    simlab run "$scratch"/flash-sale/{real,model}.yaml --no-report
}

# Prints the first failure in the output of a test run, without the logs, which contain real thread ids.
first_failure() {
    sed -n '/First failure: /,/Last log lines/{/Last log lines/q;p}' "$1"
}

# Each planted bug must fail its test, and must fail in the same way from its seed alone.
test_planted_bugs() {
    local name seed
    for name in Retry_pays Dual_write Two_nodes Restarted_seed; do
        expect_exit 2 "$1" --filter-method "*.${name}_*" | tee bug.txt
        grep -q 'Smallest fault schedule that still fails ([1-9]' bug.txt || fail "$name did not fail because of a fault"
        seed=$(sed -n 's/.*SIMLAB_SEED=\([0-9]*\).*/\1/p' bug.txt | head -n 1)
        SIMLAB_SEED=$seed expect_exit 2 "$1" --filter-method "*.${name}_*" >repeat.txt
        [ -n "$(first_failure bug.txt)" ] || fail "$name did not print its first failure"
        diff <(first_failure bug.txt) <(first_failure repeat.txt) || fail "$name did not repeat from seed $seed"
    done
}

test_simulation_tests() {
    local project tests=XunitTests/bin/Debug/net11.0/XunitTests
    build_in_checkout pack src/Simlab.Testing -c Release --nologo -v quiet -o "$scratch/testing"
    mkdir "$scratch/samples"
    git ls-files src/samples/{payments,akka-cluster,simulation-tests} | xargs cp --parents -t "$scratch/samples"
    (
        cd "$scratch/samples/src/samples/simulation-tests"
        for project in XunitTests MSTestTests; do
            # Use an empty package cache, because the usual one may hold an older package with the same version.
            NUGET_PACKAGES="$scratch/cache" dotnet build "$project" --nologo -v quiet \
                -p:RestoreAdditionalProjectSources="$scratch/testing" -p:RestoreFallbackFolders="$HOME/.nuget/packages"
        done
        test_planted_bugs "$tests"
        "$tests" --filter-trait sample=fix --minimum-expected-tests 5
        MSTestTests/bin/Debug/net11.0/MSTestTests --minimum-expected-tests 2
    )
    # The brackets keep grep from finding its own command line.
    if { grep -las "$scratch/samples/.*/Simlab[.]Testing[.]Host" /proc/[0-9]*/cmdline || true; } | grep .; then
        fail "these processes outlived the test run"
    fi
}
