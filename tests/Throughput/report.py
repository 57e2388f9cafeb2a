"""Fits 'cpu' to one server, simulates the other configurations, and rewrites the tables of the validation page.

Usage: report.py SIMLAB
"""

import csv
import json
import pathlib
import re
import subprocess
import sys
from statistics import geometric_mean, median

FOLDER = pathlib.Path(__file__).parent
PAGE = FOLDER / "../../results/validation/throughput.md"


def read_table(path):
    with open(path) as file:
        return list(csv.DictReader(file, delimiter="\t"))


def rates_by_name(samples):
    """Scales each round to the median round, because the speed of a virtual machine drifts."""
    speeds = {
        number: geometric_mean(int(one["per_second"]) for one in samples if one["round"] == number)
        for number in {one["round"] for one in samples}
    }
    rates = {}
    for one in samples:
        scale = median(speeds.values()) / speeds[one["round"]]
        rates.setdefault(one["name"], []).append(int(one["per_second"]) * scale)
    return rates


def fit(samples):
    rates = rates_by_name(samples)
    return {
        "read": f"{1e6 / median(rates['fit-read']):.1f}us",
        "write": f"{1e6 / median(rates['fit-write']):.1f}us",
        "fsync": f"{median(int(one['fsync_us']) for one in samples):.0f}us",
    }


def simulate(simlab, product, parameters):
    """Returns the operations per second of each design."""
    settings = [f"--set={name}={value}" for name, value in parameters.items()]
    command = [simlab, "run", FOLDER / f"scenarios/{product}.yaml", "--no-report", "-o", "json", *settings]
    windows = {one["design"]: one["windows"][0] for one in json.loads(subprocess.check_output(command))["comparison"]}
    return {name: 1e9 * one["succeeded"] / (one["end_ns"] - one["start_ns"]) for name, one in windows.items()}


def median_ratio(samples, numerator, denominator):
    return median(float(one[numerator]) / float(one[denominator]) for one in samples)


def describe_cpu(samples, nodes):
    return [
        f"{median_ratio(samples, 'leader_cores', 'available_cores'):.0%}",
        f"{median(float(one['follower_cores']) + float(one['client_cores']) for one in samples):.0%}",
        f"{1e6 * median_ratio(samples, 'leader_cores', 'per_second'):.1f}",
        f"{1e6 * median_ratio(samples, 'follower_cores', 'per_second') / (nodes - 1):.1f}" if nodes > 1 else "",
    ]


def main(simlab):
    configurations = read_table(FOLDER / "configurations.tsv")
    tables = {"Costs": [], "Configurations": []}
    errors = {"all": [], "with replicas": []}
    for product in dict.fromkeys(row["product"] for row in configurations):
        samples = read_table(FOLDER / f"measured/{product}.tsv")
        parameters, rates = fit(samples), rates_by_name(samples)
        simulated = simulate(simlab, product, parameters)
        tables["Costs"].append([product, samples[0]["version"], *parameters.values()])
        for name, nodes in ((row["name"], int(row["nodes"])) for row in configurations if row["product"] == product):
            real, spread = median(rates[name]), f"{min(rates[name]):.0f} to {max(rates[name]):.0f}"
            error = simulated[name] / real - 1
            cpu = describe_cpu([one for one in samples if one["name"] == name], nodes)
            shown = f"**{error:+.0%}**" if abs(error) > 0.4 else f"{error:+.0%}"
            tables["Configurations"].append([product, name, round(real), spread, round(simulated[name]), shown, *cpu])
            if not name.startswith("fit-"):
                for group in ["all", product] + (["with replicas"] if nodes > 1 else []):
                    errors.setdefault(group, []).append(abs(error))
    tables["Summary"] = [
        [group, len(own), f"{median(own):.0%}", f"{max(own):.0%}", sum(error > 0.4 for error in own)]
        for group, own in errors.items()
    ]
    page = PAGE.read_text()
    for heading, rows in tables.items():
        body = "".join(f"| {' | '.join(map(str, row))} |\n" for row in rows)
        page = re.sub(rf"(## {heading}\n(?:.*\n)*?\|---.*\n)(?:\|.*\n)*", rf"\1{body}", page)
    PAGE.write_text(page)
    print(f"median error {median(errors['all']):.0%}; check that the text of {PAGE.resolve()} still fits its tables")


if __name__ == "__main__":
    main(sys.argv[1])
