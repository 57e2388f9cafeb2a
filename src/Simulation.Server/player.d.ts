// The global object that /assets/player.js defines for the scripts in Assets.
declare const SimlabPlayer: typeof import("../Simulation.Reports/Html/Assets/player/index.js").SimlabPlayer;
