// Starts the player of a report, and joins the report's links and charts to its cursor.

import { readPlayback } from "./dom.js";
import { SimlabPlayer } from "./index.js";

/** @param {HTMLElement} element */
function start(element) {
  const player = SimlabPlayer.mount(
    element,
    [...document.querySelectorAll("data[data-playback]")].map(readPlayback),
    { hasTable: true },
  );
  SimlabPlayer.offerFaults(player);
  SimlabPlayer.followAddress(player);

  /** @param {string} hash */
  const open = hash => {
    const moment = SimlabPlayer.requestedMoment(hash);
    if (moment.time === undefined) return;
    player.open(moment);
    element.scrollIntoView();
    element.focus({ preventScroll: true });
  };
  addEventListener("hashchange", () => open(location.hash));
  addEventListener(
    "click",
    ({ target }) => target instanceof HTMLAnchorElement && target.matches(".moment") && open(target.hash),
  );
  open(location.hash);

  // report.js draws the cursor in its charts from this property, and sends the event when a chart is clicked.
  const charts = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".charts"));
  const moveCursor = () =>
    charts.forEach(chart => chart.style.setProperty("--seconds", String(player.time / 1000)));
  player.onTime(moveCursor);
  moveCursor();
  addEventListener("simlab-seek", event => player.seek(/** @type {CustomEvent<number>} */ (event).detail));
}

const host = document.querySelector(".player");
if (host instanceof HTMLElement) start(host);
