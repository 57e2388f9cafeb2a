#!/usr/bin/python3 -B
"""Summarizes the messages of a queue's run. QueueAnswers.cs does the same for a simulated run.

A test compares the two through this script, which reads {"schedule", "confirms", "processed", "lost"} and prints the
answers.
"""

import json
import sys
from typing import TypedDict

from queue_generator import QueueSchedule

FINAL_SECONDS = 3

Events = list[tuple[float, int]]  # The second and the message of each confirm, or of each end of processing.


class Answers(TypedDict):
    lost: int  # The confirmed messages that were neither processed nor left in the queue.
    duplicates: int  # How often a message was processed again.
    publishing_gap_seconds: float  # The longest time without a confirm.
    consuming_gap_seconds: float  # The longest time without a processed message.
    back: bool  # Whether messages were confirmed and processed in the final seconds of the load.


def longest_gap(events: Events, end: float) -> float:
    times = [0] + sorted(second for second, _ in events if second < end) + [end]
    return round(max(later - earlier for earlier, later in zip(times, times[1:])), 1)


def answers_of(schedule: QueueSchedule, confirms: Events, processed: Events, lost: int) -> Answers:
    end = schedule["load_seconds"]
    messages = [message for second, message in processed if second < schedule["duration"]]
    return {
        "lost": lost,
        "duplicates": len(messages) - len(set(messages)),
        "publishing_gap_seconds": longest_gap(confirms, end),
        "consuming_gap_seconds": longest_gap(processed, end),
        "back": all(any(end - FINAL_SECONDS <= at < end for at, _ in events) for events in (confirms, processed)),
    }


if __name__ == "__main__":
    given = json.load(sys.stdin)
    print(json.dumps(answers_of(given["schedule"], given["confirms"], given["processed"], given["lost"])))
