# The stages that run the test projects, and their part of the summary. Sourced by .ci/run.

# These tests only compute, or wait with a timeout that no load reaches, so they share the cores.
stage_test() {
    # Each collection pauses all tests, so they get the 64 MB for new objects that simlab gives its long commands.
    DOTNET_GCgen0size=4000000 run_lane 'mark!=real-time'
    if [[ $check = landing || $check = full ]]; then
        grep -qE 'FingerprintTests\.(Every_run|The_shortest_run_of_each_scenario)' "$scratch/tests" ||
            fail "the slow tests were not discovered"
    fi
}

# These tests depend on real time, so one project runs at a time. They mostly wait, so it runs two tests at a time.
stage_real-time() {
    PATH=$PATH:$conda_path run_lane 'mark=real-time' --max-parallel-test-modules 1 --max-threads 2
}

# Runs those tests of this check that meet a condition on their marks. tests/Tiers defines the marks.
run_lane() {
    local condition=$1
    shift
    case $check in
        soak) condition="($condition)&(mark=generator)" ;;
        outside) condition="($condition)&(mark=outside)" ;;
    esac
    # A project that has no test in this lane ends with exit code 8.
    TESTINGPLATFORM_EXITCODE_IGNORE=8 run_tests --filter-query "/[$condition]" "$@"
}

# Runs the README's test command on the release build, and lists each test's result in $logs/$stage/tests.tsv.
run_tests() {
    local code=0 list=$logs/$stage/tests.tsv
    if [ -d "$scratch/tool" ]; then
        SIMLAB_PROGRAM_FOLDER=$(tool_folder)
        export SIMLAB_PROGRAM_FOLDER
    fi
    # The full and integration checks discover the same tests, and each runs one lane of them.
    # A background job ignores SIGINT, and some tests send SIGINT to the processes they start.
    SIMLAB_TESTS=${check/integration/full} env --default-signal=INT dotnet test -c Release --no-build "$@" \
        --results-directory "$logs/$stage" --report-xunit-trx | tee "$scratch/test.log" || code=$?
    read_results "$logs/$stage"/*.trx | sort | tee -a "$scratch/tests" >"$list"
    check_skips "$list" "$scratch/test.log"
    [ "$code" -eq 0 ] || fail "dotnet test ended with exit code $code"
    grep -q $'\tPassed\t' "$list" || fail "no test ran: dotnet test $*"
}

# Prints the name, outcome and seconds of each test in TRX files.
read_results() {
    awk -v RS='<' '
        function attribute(name) {
            return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
        }
        $1 == "UnitTestResult" {
            split(attribute("duration"), time, ":")
            name = attribute("testName")
            gsub(/&quot;/, "\"", name)
            printf "%s\t%s\t%.3f\n", name, attribute("outcome"), 3600 * time[1] + 60 * time[2] + time[3]
        }' "$@"
}

# Tests whether a program or privilege that tests need may be absent.
may_skip_tests() {
    local name
    for name in chromium postgres mongodb mysql redis etcd rabbitmq node typescript privileges; do
        is_required "$name" || return 0
    done
    return 1
}

# Adds the reasons for skipped tests to the summary, given the list of results and the output of dotnet test. Outside
# inputs are not part of the repository, so they may always be absent.
check_skips() {
    local reason unexplained
    unexplained=$(grep -c $'\tNotExecuted\t' "$1" || true)
    while read -r reason; do
        note_skipped "tests, because $reason"
        [[ $reason != *'outside input'* ]] || unexplained=$((unexplained - 1))
    done < <(sed -n '/^skipped /{n;p}' "$2")
    [ "$unexplained" -eq 0 ] || may_skip_tests ||
        fail "$unexplained tests were skipped; see SIMLAB_ALLOW_MISSING in .ci/run --help"
}

# Prints the 20 test classes that took longest. Tests run in parallel, so their times add up to more than the stages'.
print_slowest_classes() {
    [ -s "$scratch/tests" ] || return 0
    printf '\n%8s %6s %6s  %s\n' seconds share tests class
    awk -F '\t' '
        { class = $1; sub(/\(.*/, "", class); sub(/\.[^.]*$/, "", class); seconds[class] += $3; tests[class]++; all += $3 }
        END { for (class in seconds) printf "%8d %5.1f%% %6d  %s\n", seconds[class], 100 * seconds[class] / all, tests[class], class }
    ' "$scratch/tests" | sort -rn | sed -n 1,20p
}

print_test_counts() {
    [ -s "$scratch/tests" ] || return 0
    awk -F '\t' '
        { count[$2]++ }
        END { printf "%d passed, %d failed, %d skipped\n", count["Passed"], NR - count["Passed"] - count["NotExecuted"], count["NotExecuted"] }
    ' "$scratch/tests"
}
