#!/bin/sh
# Stores results with a release of simlab, and what that release prints for them: record.sh COMMIT PATH/TO/simlab
set -eu
simlab=$2
cd "$(dirname "$0")"
mkdir "$1"
cd "$1"
cp ../stale.yaml .
failing() { "$simlab" "$@" || [ $? = 1 ]; }
has() { "$simlab" run --help | grep -q -e "$1"; }
store() {
  name=$1
  shift
  failing run stale.yaml --out "new-$name" "$@" >/dev/null
  mkdir -p "results/$name"
  mv "$(realpath "new-$name/stale/latest")" "results/$name"
}

store full
if has --store; then store lean --store lean --events scenes; elif has --events; then store lean --events scenes; fi
failing replay results/full/* -o json >replay.json
"$simlab" export results/full/* --to jepsen --file history.edn

failing sweep stale.yaml --seeds 1..3 --jobs 1 --out new-sweep >/dev/null
mv new-sweep/campaigns.db* results
mv new-sweep/stale/*.csv sweep.csv

echo 'matrix: {seed: [1, 2, 3]}' >>stale.yaml
failing run stale.yaml --out new-seeds >/dev/null
mv new-seeds/stale/latest/result.json baseline.json

rm -rf stale.yaml new-* results/*/*/*.svg results/*/*/report.html
sed -i 's/"host": ".*"/"host": "host"/' results/*/*/meta.json
