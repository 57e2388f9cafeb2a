// The address of a moment, which all views of a run share: `#t=14193.176721&run=7f3c91&event=812&about=k3`.

/** @import { Player } from "./player.js" */

/**
 * @typedef {object} Moment Each part is optional.
 * @property {number} [time] In milliseconds, exact to the nanosecond.
 * @property {string} [run] The run's id.
 * @property {number} [event] The index of an event at that time.
 * @property {string} [about] The filter of the list of events.
 */

/** Browsers limit how often a page may change its address. */
const ADDRESS_DELAY_MS = 150;

/**
 * @param {string} hash By default, that of this page.
 * @returns {Moment}
 */
export function requestedMoment(hash = location.hash) {
  const parts = new URLSearchParams(hash.slice(1));
  /** @type {(key: string) => number | undefined} */
  const numberAt = key => (/^\d+(\.\d+)?$/.test(parts.get(key) ?? "") ? Number(parts.get(key)) : undefined);
  return {
    time: numberAt("t"),
    run: parts.get("run") ?? undefined,
    event: numberAt("event"),
    about: parts.get("about") ?? undefined,
  };
}

/**
 * Returns the end of an address, which is empty for an empty moment.
 * @param {Moment} moment
 */
export function hashOf({ time, run, event, about }) {
  const parts = Object.entries({ t: time?.toFixed(6).replace(/\.?0+$/, ""), run, event, about })
    .filter(([, value]) => value !== undefined && value !== "")
    .map(([key, value]) => [key, String(value)]);
  return parts.length > 0 ? `#${new URLSearchParams(parts)}` : "";
}

/**
 * Makes the links to the other views of a run open at this page's moment.
 * @param {() => Moment} current
 * @returns {() => void} The function to call when the moment changes, so that it survives a reload and Back.
 */
export function shareMoment(current) {
  let timer = 0;
  const remember = () => {
    clearTimeout(timer);
    history.replaceState(history.state, "", location.href.split("#")[0] + hashOf(current()));
  };

  // A link can also be copied or opened in a new tab, which no click announces.
  for (const type of ["click", "pointerdown", "focusin"]) {
    document.addEventListener(type, ({ target }) => {
      if (!(target instanceof HTMLAnchorElement) || !target.dataset.view) return;
      const moment = current();
      const address = new URL(target.href);

      // The server never sees the hash, and a report has all runs.
      if (moment.run && target.dataset.view !== "Report") address.searchParams.set("run", moment.run);
      address.hash = hashOf(moment);
      target.href = address.href;
      if (type === "click") remember();
    });
  }
  return () => {
    clearTimeout(timer);
    timer = setTimeout(remember, ADDRESS_DELAY_MS);
  };
}

/**
 * Opens a player at the moment of this page's address, and keeps the two in step.
 * @param {Player} player
 */
export function followAddress(player) {
  player.open(requestedMoment());
  const onChange = shareMoment(() => player.moment);
  let shown = hashOf(player.moment);
  player.onTime(() => {
    // A card that is only redrawn must not replace a link to a section of the page.
    if (hashOf(player.moment) === shown) return;
    shown = hashOf(player.moment);
    onChange();
  });
  addEventListener("hashchange", () => player.open(requestedMoment()));
}
