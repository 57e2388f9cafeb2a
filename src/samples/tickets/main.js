// One process of the ticket shop. It listens on a free loopback port, prints its URL, and stops when its standard
// input closes.
//
//   node main.js --service=orders --postgresql=URL --payments=URL [--instance=orders-1] [--traces=FILE] [--add-ms=200]
const { once } = require("node:events");
const { parseArgs } = require("node:util");
const stores = require("./stores");

async function main() {
  const { values: settings } = parseArgs({ strict: false });

  // Tracing patches modules as they load, so it starts before the services are required.
  const isStore = settings.service in stores;
  const tracing = settings.traces && !isStore ? require("./tracing").start(settings) : null;
  const server = await (isStore ? stores[settings.service]() : require("./services").start(settings));
  console.log(server.url);

  // A line on standard input pauses a store.
  process.stdin.on("data", () => server.pause());
  await once(process.stdin, "end");
  await server.stop();
  await tracing?.shutdown();
  process.exit();
}

main();
