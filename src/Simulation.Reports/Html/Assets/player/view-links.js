// Carries the cursor's time between the pages of `simlab serve`, as `#t=MILLISECONDS`.

/** Returns the time in this page's address, in milliseconds, or undefined if it has none. */
export function requestedTime() {
  const digits = /^#t=(\d+)$/.exec(location.hash)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/**
 * Makes the links to the other views of a run open at this page's time.
 * @param {() => number | undefined} currentTime
 */
export function shareTime(currentTime) {
  // A link can also be copied or opened in a new tab, which no click announces.
  for (const type of ["click", "pointerdown", "focusin"]) {
    document.addEventListener(type, ({ target }) => {
      const time = currentTime();
      if (target instanceof HTMLAnchorElement && target.dataset.view && time !== undefined) {
        target.hash = `t=${Math.round(time)}`;
      }
    });
  }
}
