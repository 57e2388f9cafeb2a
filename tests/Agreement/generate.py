#!/usr/bin/python3 -B
"""Draws a product's deployment and faults from a seed, and prints the schedule as JSON."""

import argparse
import json

from catalogue import CATALOGUE


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("product", choices=CATALOGUE)
    parser.add_argument("seed", type=int)
    options = parser.parse_args()
    print(json.dumps(CATALOGUE[options.product].draw(options.seed)))


if __name__ == "__main__":
    main()
