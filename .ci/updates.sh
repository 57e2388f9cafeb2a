# The commands that rewrite checked-in files. Sourced by .ci/run.

build_simlab() {
    dotnet build src/Simulation.Cli -c Release --nologo -v quiet
}

update-fingerprints() {
    dotnet build tests/Simulation.Tests --nologo -v quiet
    GOLDEN=update SIMLAB_TESTS=full SIMLAB_SCENARIOS="$*" tests/Simulation.Tests/bin/Debug/net11.0/Simulation.Tests \
        --filter-method '*.FingerprintTests.Every_run_*' | grep -v '^\[slow\] still running'
}

# Rewrites the recorded runs that simlab serve plays, and then results/gallery from a build that has them.
update-gallery() {
    local method
    for method in '*.GalleryTests.Each_recorded_playback_*' '*.StaticGalleryTests.*'; do
        dotnet build tests/Simulation.Tests --nologo -v quiet
        GOLDEN=update SIMLAB_TESTS=full SIMLAB_SCENARIOS="$*" tests/Simulation.Tests/bin/Debug/net11.0/Simulation.Tests \
            --filter-method "$method"
    done
}

# The tool is packed without profiles, because a new profile would otherwise list only what the old one lacks.
update-profiles() {
    local folder=$PWD/src/Simulation.Cli/Profiles
    build_in_checkout build tests/Simulation.Probes -c Release --nologo -v quiet
    UsesProfiles=false stage_tool
    (
        # With the second variable, a sweep does not restart itself.
        export DOTNET_STARTUP_HOOKS=$PWD/tests/Simulation.Probes/bin/Release/net11.0/Simulation.Probes.dll
        export DOTNET_GCgen0size=4000000
        mkdir -p "$folder"
        cd "$scratch"
        SIMLAB_PROFILE=$folder/run.mibc expect_exit 1 tool/simlab run hello-partition --jobs 1
        SIMLAB_PROFILE=$folder/sweep.mibc tool/simlab sweep swarm --seeds 101..102 --jobs 1
    )
}

update-import-validation() {
    local code=0
    build_simlab
    npm ci --ignore-scripts --prefix src/samples/tickets
    dotnet build src/samples/shop/Experiment -c Release --nologo -v quiet
    src/samples/shop/Experiment/bin/Release/net11.0/ShopExperiment \
        --simlab src/Simulation.Cli/bin/Release/net11.0/simlab --sample shop,tickets --jobs 2 "$@" >"$scratch/import.md" || code=$?
    [ ! -s "$scratch/import.md" ] || tee results/validation/import.md <"$scratch/import.md"
    return "$code"
}

# Rewrites the reference, the page of the comparison, and the summary of each scenario that has a folder in results/reports.
update-results() {
    local folder files=()
    build_simlab
    for folder in results/reports/*/; do
        [ "$folder" = results/reports/hello-partition/ ] || files+=("scenarios/$(basename "$folder").yaml")
    done
    expect_exit 1 simlab run scenarios/hello-partition.yaml --out "$scratch/runs" --quiet --summary "$scratch/reports"
    simlab run "${files[@]}" --out "$scratch/runs" --quiet --summary "$scratch/reports"
    simlab compare three-clouds --html results/comparison/three-clouds.html >/dev/null
    simlab list --reference "$scratch/reference"
    rm -r results/reports results/reference
    mv "$scratch/reports" "$scratch/reference" results
}

# Measures the given products, or all of them, and compares the model with every recorded measurement.
# SIMLAB may name another executable than the release build.
update-throughput-validation() {
    local only=
    [[ ${1:-} != --@(measure|simulate)-only ]] || { only=$1 && shift; }
    [ "$only" = --simulate-only ] || PATH="$PATH:$conda_path" python3 -B tests/Throughput/measure.py "$@"
    [ "$only" != --measure-only ] || return 0
    [ -n "${SIMLAB:-}" ] || build_simlab
    python3 -B tests/Throughput/report.py "${SIMLAB:-src/Simulation.Cli/bin/Release/net11.0/simlab}"
}
