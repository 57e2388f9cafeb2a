// Runs a temporary PostgreSQL or Redis server on loopback. Stopping one is a crash, without a clean shutdown.
const { execFileSync, spawn } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const net = require("node:net");
const os = require("node:os");
const path = require("node:path");

const NOBODY = 65534;
const DEBIAN_VERSIONS = "/usr/lib/postgresql";
const SCHEMA = `
CREATE TABLE events AS SELECT id, 'Event ' || id AS title, 1000 AS seats FROM generate_series(0, 9999) id
ALTER TABLE events ADD PRIMARY KEY (id)
CREATE TABLE orders (id serial PRIMARY KEY, event int)
`;

async function freePort() {
  const server = net.createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

async function run(command, args, options, crashSignal) {
  const child = spawn(command, args, options);
  const exited = once(child, "exit");
  await new Promise((resolve, reject) => {
    let log = "";
    const read = (text) => /ready to accept connections/i.test((log += text)) && resolve();
    child.stdout.on("data", read);
    child.stderr.on("data", read);
    exited.then(() => reject(new Error(`${command} did not start:\n${log}`)), reject);
  });
  return {
    pause: () => child.kill("SIGSTOP"),
    async stop() {
      child.kill(crashSignal);
      child.kill("SIGCONT");
      await exited;
    },
  };
}

exports.redis = async () => {
  const port = await freePort();
  const server = await run("redis-server", ["--bind", "127.0.0.1", "--port", port, "--save", ""], {}, "SIGKILL");
  return { ...server, url: `redis://127.0.0.1:${port}` };
};

exports.postgresql = async () => {
  const versions = fs.existsSync(DEBIAN_VERSIONS) ? fs.readdirSync(DEBIAN_VERSIONS) : [];
  const PATH = [process.env.PATH, ...versions.map((version) => `${DEBIAN_VERSIONS}/${version}/bin`)].join(":");
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), "tickets-"));
  process.on("exit", () => fs.rmSync(folder, { recursive: true }));
  const options = { cwd: folder, env: { PATH, PGDATA: folder } };
  if (process.getuid() === 0) {
    // PostgreSQL does not run as root.
    fs.chownSync(folder, NOBODY, NOBODY);
    Object.assign(options, { uid: NOBODY, gid: NOBODY });
  }

  execFileSync("initdb", ["--username=tickets", "--auth=trust", "--no-sync"], options);
  execFileSync("postgres", ["--single", "-F", "postgres"], { ...options, input: SCHEMA, stdio: "pipe" });
  const port = await freePort();
  const server = await run("postgres", ["-F", "-h", "127.0.0.1", "-p", port, "-k", ""], options, "SIGQUIT");
  return { ...server, url: `postgres://tickets@127.0.0.1:${port}/postgres` };
};
