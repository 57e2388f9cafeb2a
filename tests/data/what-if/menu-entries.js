// Lists what the what-if menu offers on a playback's stage. WhatIfMenuTests passes in the player's modules.

/** Returns the YAML of each entry, on one line each, for a fault that starts in the middle of the run. */
export function menuEntries({ buildModel, Stage, faultChoices, faultYaml }, playback) {
  const start = playback.step * Math.floor(playback.hashes.length / 2);
  const choices = new Stage(buildModel(playback), 600)
    .draw(start)
    .flat()
    .flatMap(shape => (shape.target ? faultChoices(shape.target, playback) : []));
  const distinct = [...new Map(choices.map(choice => [choice.keys, choice])).values()];
  return distinct.map((choice, index) => faultYaml(`what-if-${index}`, choice, start, start / 2)).join("\n");
}
