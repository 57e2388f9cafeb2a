"""Applies the faults of a schedule to the nodes of a lab, each at its time."""

import time

from lab import Lab
from schedules import Fault


def run_faults(lab: Lab, faults: list[Fault], start: float, duration: int) -> float:
    """Injects and heals the faults. Returns the longest delay of a step, which shows how busy the machine is."""
    steps: list[tuple[float, Fault | None]] = [(fault["at"], fault) for fault in faults]
    steps += [(fault["at"] + fault["for"], fault) for fault in faults if "for" in fault]
    steps += [(quarter / 4, None) for quarter in range(4 * duration)]
    active: list[Fault] = []
    late = 0.0
    for at, fault in sorted(steps, key=lambda step: step[0]):
        time.sleep(max(0, start + at - time.monotonic()))
        if fault is not None and fault in active:
            active.remove(fault)
            lab.heal(fault, active)
        elif fault is not None:
            active.append(fault)
            lab.inject(fault, active)
        late = max(late, time.monotonic() - start - at)
    return late
