# The stages that run the test projects. Sourced by .ci/run.

# Tests whether the third-party inputs are present, which are not part of the repository.
has_shared_inputs() {
    local folder code=0
    for folder in "${SIMLAB_SHARED_HISTORIES:-../shared/histories}" "${SIMLAB_SHARED_IMPORTS:-../shared/imports}"; do
        [ ! -f "$folder/MANIFEST.tsv" ] || continue
        note_skipped "the tests that read third-party files, because $folder/MANIFEST.tsv is absent"
        code=1
    done
    return "$code"
}

# Tests whether something that tests need may be absent. The other programs are needed only by validate-real.
may_skip_tests() {
    local name
    has_shared_inputs || return 0
    for name in chromium postgres redis etcd rabbitmq privileges; do
        is_required "$name" || return 0
    done
    return 1
}

# Runs the README's test command on the release build. Tests that start simlab use the precompiled tool, if installed.
run_tests() {
    local options=(-c Release --no-build) log
    log=$(mktemp -p "$scratch")
    require Simulation.sln
    [ ! -f "$scratch/built/tool" ] || { SIMLAB_PROGRAM_FOLDER=$(tool_folder) && export SIMLAB_PROGRAM_FOLDER; }
    may_skip_tests || options+=(--fail-skips on)
    # A background job ignores SIGINT, and some tests send SIGINT to the processes they start.
    env --default-signal=INT dotnet test "${options[@]}" "$@" | tee "$log"
    grep -qE '^ *succeeded: [1-9]' "$log" || fail "no test ran: dotnet test $*"
}

# Simulates every scenario once, and checks its fingerprints, its kept summary and, for some, a second process's bytes.
every_scenario='*.FingerprintTests.Every_run_*'

stage_determinism() {
    SIMLAB_TESTS=full SIMLAB_SCENARIOS='' run_tests --project tests/Simulation.Tests --filter-method "$every_scenario"
}

stage_test() {
    SIMLAB_TESTS='' run_tests
}

# Runs the slow tests that have [Landing] with the given stage. Each project that names the stage must have some.
run_landing_tests() {
    local project projects
    projects=$(grep -rlF --include='*.cs' "(LandingStage.$1)" tests/*Tests | cut -d / -f 1,2 | sort -u) ||
        fail "no test has [Landing(LandingStage.$1)]"
    for project in $projects; do
        SIMLAB_TESTS=full SIMLAB_SCENARIOS='' run_tests --project "$project" --filter-query "/[(tier=slow)&(landing=$1)]"
    done
}

stage_fingerprints() { run_landing_tests Fingerprints; }
stage_promises() { run_landing_tests Promises; }
stage_guards() { run_landing_tests Guards; }
stage_contracts() { run_landing_tests Contracts; }
stage_recorded() { run_landing_tests Recorded; }

# These classes only simulate and check, so their tests do not depend on real time.
model_tests=(
    Simulation.{Checkers,Components,DataTier,Messaging,Platform,Services,Stores}.Tests.'*'
    '*'.{LoadLaw,RandomArchitecture,OptionEffect,DataStack,TwoCopies,MessageText,ReleasedVerdict}Tests
)

# Runs a part of the slow tier. A project whose tests are all in other parts ends with exit code 8.
run_slow_tests() {
    TESTINGPLATFORM_EXITCODE_IGNORE=8 SIMLAB_TESTS=full run_tests --filter-trait tier=slow --filter-not-trait 'landing=*' "$@"
}

stage_model-test() {
    run_slow_tests --filter-class "${model_tests[@]}" --max-parallel-test-modules 1
}

stage_slow-test() {
    run_slow_tests --filter-not-method "$every_scenario" --filter-not-class "${model_tests[@]}" \
        --filter-not-namespace Simulation.Real.Tests --filter-not-namespace Simulation.Campaigns.Tests
}

stage_sweep-test() {
    run_slow_tests --project tests/Simulation.Campaigns.Tests
}

stage_real-test() {
    lock_real_servers
    run_slow_tests --project tests/Simulation.Real.Tests {real_lock}>&-
}
