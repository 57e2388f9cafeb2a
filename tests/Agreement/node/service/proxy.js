// HAProxy in front of the replicas.

import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { createInterface } from "node:readline";

/** @import { Design } from "./schedule.js" */

export const PROXY_ADDRESS = { host: "127.0.0.1", port: 8000 };

/** @param {number} index */
export function portOfReplica(index) {
  return PROXY_ADDRESS.port + 1 + index;
}

/**
 * Starts HAProxy, with its configuration in the working folder.
 * @param {Design} design
 * @param {(message: string) => void} onLog Receives the first sentence of each message, such as an ejection.
 */
export function startProxy(design, onLog) {
  writeFileSync("haproxy.cfg", configurationOf(design));
  const proxy = spawn("haproxy", ["-db", "-f", "haproxy.cfg"], { stdio: ["ignore", "pipe", "ignore"] });
  createInterface(proxy.stdout).on("line", line => onLog(line.split(". ")[0]));
}

/** @param {Design} design */
function configurationOf(design) {
  const check = design.check ? `check inter ${design.inter_ms} fall ${design.fall} rise 2` : "";
  const servers = Array.from(
    { length: design.replicas },
    (_, index) => `server app${index} 127.0.0.1:${portOfReplica(index)} ${check}`,
  );
  return `
    global
      nbthread 1
      maxconn 4000
      log stdout format raw local0 notice
    defaults
      mode http
      log global
      timeout connect 5s
      timeout client 150s
      timeout server ${design.server_timeout_ms}
      ${design.redispatch ? "option redispatch" : ""}
    listen app
      bind ${PROXY_ADDRESS.host}:${PROXY_ADDRESS.port}
      balance ${design.balance}
      ${design.check === "http" ? "option httpchk GET /health" : ""}
      ${servers.join("\n")}\n`;
}
