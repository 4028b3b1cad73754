// What `cargo xtask` tells the tests: the browser, the built page, the native command line.

import { delimiter } from "node:path";

function told(name) {
  const value = process.env[name];
  if (!value) throw new Error(`${name} is not set: run these tests with \`cargo xtask browser-test\``);
  return value;
}

export const dist = told("NETSPLIT_DIST");
export const out = told("NETSPLIT_OUT");
/** The native command line. Asked for when a test runs it. */
export const netsplit = () => told("NETSPLIT_CLI");

/** Stock Firefox. Asked for when a test starts it, so that the others run where there is none. */
export const firefox = () => told("NETSPLIT_FIREFOX");

/** WebKitGTK's driver, which is asked for in the same way. */
export const webkitDriver = () => told("NETSPLIT_WEBKIT_DRIVER");

/**
 * Fontconfig files, each with one font for the page's text; browsers start with the first. The page's text has the system's font, so
 * without these a test would say something else on each machine. There are none where browsers know no fontconfig.
 */
export const fonts = (process.env.NETSPLIT_FONTS ?? "").split(delimiter).filter(Boolean);

const QUIET = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

/** How the system's Chromium is started. Its sandbox does not work for root, as which CI runs. */
export const launchOptions = {
  executablePath: told("NETSPLIT_CHROMIUM"),
  args: process.getuid?.() === 0 ? ["--no-sandbox", ...QUIET] : QUIET,
};
