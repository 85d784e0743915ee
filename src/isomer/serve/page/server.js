// Requests to the server: errors in words, and trying again while it does not answer.

import { NO_ANSWER, showConnection } from "./messages.js";
import { authorization, readToken, renewToken } from "./token.js";
import { reword } from "./wording.js";

const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 10_000;
const UNAVAILABLE = [502, 503, 504]; // from a proxy without a server behind it, or a server with too many connections

/** The server refused a request; the message says why. */
export class RefusedError extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** The server did not answer. */
export class ConnectionError extends Error {
  constructor() {
    super(NO_ANSWER);
  }
}

/** Turn the status and the text of an answer into an error. */
export function createError(status, text) {
  if (UNAVAILABLE.includes(status)) return new ConnectionError();
  try {
    const { detail } = JSON.parse(text);
    if (typeof detail === "string") return new RefusedError(status, reword(detail));
  } catch {} // not from this server, perhaps from a proxy
  return new RefusedError(status, `The server answered with status ${status}.`);
}

/** Return the warnings of a response as sentences. */
export function readWarnings(response) {
  return JSON.parse(response.headers.get("Isomer-Warnings") ?? "[]").map(reword);
}

/** Send one request and return its response. */
export async function request(path, options = {}) {
  for (;;) {
    const token = readToken();
    const response = await asConnectionError(fetch(path, { ...options, headers: { ...options.headers, ...authorization() } }));
    if (response.ok) return response;
    if (response.status !== 401) throw createError(response.status, await asConnectionError(response.text()));
    await renewToken(token);
  }
}

/** Read the body of a GET request, as "json" or "blob"; while the server does not answer, call `onNoAnswer` and try again. */
export function read(path, type, signal, onNoAnswer) {
  return insist(async () => asConnectionError((await request(path, { signal }))[type]()), signal, onNoAnswer);
}

/** Return the result of `attempt()`, which sends requests. It is repeated for as long as the server does not answer. */
export async function insist(attempt, signal, onNoAnswer) {
  for (let pause = FIRST_PAUSE_MS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MS)) {
    try {
      const result = await attempt();
      showConnection(true);
      return result;
    } catch (error) {
      if (!(error instanceof ConnectionError)) throw error;
    }
    showConnection(false);
    onNoAnswer?.();
    await sleep(pause, signal);
  }
}

export function sleep(milliseconds, signal) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, milliseconds);
    signal?.addEventListener("abort", () => {
      clearTimeout(timer);
      reject(signal.reason);
    });
  });
}

async function asConnectionError(promise) {
  try {
    return await promise;
  } catch (error) {
    throw error.name === "AbortError" ? error : new ConnectionError();
  }
}
