"""The products that can be recorded, each with its generator and its recorder."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import database_generator
import database_recorder
import queue_generator
import queue_recorder
import reader_generator
import reader_recorder
import service_generator
import service_recorder
from schedules import Recording
from servers import PRODUCTS


class Entry(NamedTuple):
    draw: Callable[[int], Recording]  # Returns the schedule of a seed.
    record: Callable[[Any, Path | None], object]  # Runs a schedule inside the namespaces, given a folder for logs.
    programs: list[str]  # The programs that must be on the PATH.
    jobs: int  # The number of runs at once that an idle machine with two cores keeps on time.


def database_entry(product: str) -> Entry:
    draw = partial(database_generator.draw_schedule, product)
    return Entry(draw, database_recorder.record, PRODUCTS[product].programs, jobs=6)


def reader_entry(database: str) -> Entry:
    draw = partial(reader_generator.draw_schedule, database)
    return Entry(draw, reader_recorder.record, PRODUCTS[database].programs, jobs=6)


DATABASES = list(PRODUCTS)

CATALOGUE = {
    **{product: database_entry(product) for product in DATABASES},
    **{database + reader_generator.SUFFIX: reader_entry(database) for database in DATABASES},
    "service": Entry(service_generator.draw_schedule, service_recorder.record, service_recorder.PROGRAMS, jobs=6),
    "rabbitmq": Entry(queue_generator.draw_schedule, queue_recorder.record, queue_recorder.PROGRAMS, jobs=4),
}
