// Draws the faults of some runs along a time axis.

import { formatTime } from "./format.js";
import { distinct, groupBy, largest, sortBy } from "./lists.js";
import { rect, tag, text, tooltip, widthOf } from "./svg.js";

/** @import { Playback } from "./types.js" */

const TRACK_HEIGHT = 14;
const TRACKS_MAX = 6;

/**
 * Returns a bar for each activation, on the lowest free track. A repeated fault is named only once.
 * @param {Playback[]} runs
 * @param {number} width
 * @returns {{ svg: string, height: number }}
 */
export function drawFaultMarks(runs, width) {
  const duration = largest(runs.map(run => run.duration));
  const faults = groupBy(
    runs.flatMap(run => run.faults),
    fault => `${fault.kind} ${fault.start} ${fault.end}`,
  ).map(same => {
    const count = distinct(same.map(fault => fault.id)).length;
    return count > 1 ? { ...same[0], id: `${count} × ${same[0].kind}` } : same[0];
  });
  const ends = [0];
  const marks = sortBy(faults, fault => fault.start).map(({ id, kind, start, end }) => {
    const [left, right] = [start, end ?? duration].map(time => (width * time) / duration);
    const name = id.includes(kind) ? id : `${id}: ${kind}`;
    const label = runs.some(run => run.faults.some(other => other.id === id && other.start < start))
      ? ""
      : name;

    // A label that would leave the axis ends with it.
    const labelLeft = Math.max(0, Math.min(left + 5, width - widthOf(label, 10)));
    const free = [...ends, 0].slice(0, TRACKS_MAX).findIndex(taken => taken <= Math.min(left, labelLeft));
    const track = free < 0 ? ends.indexOf(Math.min(...ends)) : free;
    const shown = free < 0 ? "" : label;
    ends[track] = Math.max(ends[track] ?? 0, right, shown ? labelLeft + widthOf(shown, 10) + 3 : 0);
    return { left, right, track, labelLeft, label: shown, title: `${name} at ${formatTime(start)}` };
  });
  const height = ends.length * TRACK_HEIGHT;
  const bars = marks.map(({ left, right, track, labelLeft, label, title }) => {
    const box = {
      x: left,
      y: height - (track + 1) * TRACK_HEIGHT,
      width: Math.max(2, right - left),
      height: TRACK_HEIGHT - 1,
    };
    return tag(
      "g",
      {},
      tooltip(title),
      rect(box, 2, "span"),
      rect({ ...box, width: 2 }, 0, "area bad"),
      text(labelLeft, box.y + 10, label, "remark bad"),
    );
  });
  return { svg: bars.join(""), height };
}
