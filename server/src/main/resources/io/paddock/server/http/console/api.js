import {watchRequest} from './connection.js';
import {encoded} from './paths.js';

/** Until the user logs in, requests come from a user who has no more permissions than anyone. */
const GUEST = 'guest:';
const TIMEOUT_MS = 20_000;
const PAUSE_MS_MIN = 500;
const PAUSE_MS_MAX = 5000;
const UNAVAILABLE = [429, 502, 503, 504];

/** Kept in memory only, so it is gone when the page is closed or loaded again. */
let credentials = GUEST;
let granted = {};

/** Sends "change" when the user logs in or out. */
export const login = new EventTarget();

/** Sets the user of all later requests. Without arguments, the user logs out. */
export function logIn(user, password, rights = {}) {
  granted = rights;
  credentials = user ? `${user}:${password}` : GUEST;
  login.dispatchEvent(new Event('change'));
}

/** Returns the name of the user, or an empty text. */
export function user() {
  return credentials === GUEST ? '' : credentials.slice(0, credentials.indexOf(':'));
}

/** Returns what the server has answered to `check` for the current user. */
export function rights() {
  return granted;
}

/** An error that the server has returned, or no reply at all, which has the status 0. */
export class RequestFailure extends Error {
  constructor(status, name, message) {
    super(message);
    this.status = status;
    this.name = name;
  }
}

/** The server's explanations begin in lower case, and have no full stop. */
function sentence(text) {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

function authorization(text) {
  return `Basic ${btoa(String.fromCharCode(...new TextEncoder().encode(text)))}`;
}

async function send(method, path, {body, headers = {}, signal, as = credentials} = {}) {
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  let response;
  try {
    response = await fetch(new URL(`v1/${path}`, document.baseURI), {
      method,
      body,
      cache: 'no-store',
      signal: signal ? AbortSignal.any([signal, timeout]) : timeout,
      headers: {
        Authorization: authorization(as),
        'X-Requested-With': 'Paddock console',
        ...(body === undefined ? {} : {'Content-Type': 'application/octet-stream'}),
        ...headers,
      },
    });
    const text = await response.text();
    const reply = text === '' ? {} : JSON.parse(text);
    if (response.ok) {
      return reply;
    }
    throw new RequestFailure(response.status, reply.error, sentence(reply.message));
  } catch (failure) {
    if (failure instanceof RequestFailure || signal?.aborted) {
      throw failure;
    }
    throw new RequestFailure(0, 'ConnectionLoss', 'The server does not answer.');
  }
}

/**
 * Reads from the server. While it cannot be reached, tries again until `signal` ends that.
 *
 * @param path what follows /v1/
 */
export async function read(path, {signal} = {}) {
  const report = watchRequest();
  try {
    for (let pause = PAUSE_MS_MIN; ; pause = Math.min(2 * pause, PAUSE_MS_MAX)) {
      try {
        return await send('GET', path, {signal});
      } catch (failure) {
        if (!(failure instanceof RequestFailure) || (failure.status !== 0 && !UNAVAILABLE.includes(failure.status))) {
          throw failure;
        }
        report.failed(failure.status === 0 ? failure.message : failure.message);
      }
      await sleep(pause, signal);
    }
  } finally {
    report.ended();
  }
}

function sleep(ms, signal) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, ms);
    signal?.addEventListener('abort', () => {
      clearTimeout(timer);
      reject(signal.reason);
    });
  });
}

/** Changes something. Never tries again by itself, because a write without a reply may have been executed. */
export async function write(method, path, options = {}) {
  const report = watchRequest();
  try {
    return await send(method, path, options);
  } catch (failure) {
    if (failure.status === 0) {
      failure.message += ' The change may or may not have been made: check that before you repeat it.';
    }
    throw failure;
  } finally {
    report.ended();
  }
}

/** Returns the rights of a user. Fails if the server does not accept this user. */
export function check(name, password) {
  return send('GET', 'login', {as: `${name}:${password}`});
}

/** Returns the address of a znode in the API. */
export function znode(path, parameters = {}) {
  const query = new URLSearchParams(parameters).toString();
  return `znodes${encoded(path)}${query === '' ? '' : `?${query}`}`;
}
