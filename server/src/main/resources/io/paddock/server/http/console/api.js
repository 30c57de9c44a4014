import {watchRequest} from './connection.js';
import {Failure, messageOf} from './failure.js';
import {encoded} from './paths.js';

/** Until the user logs in, requests come from a user who has no more permissions than anyone. */
const GUEST = 'guest:';
/** Requests without a password have only the identity in the browser's certificate. */
const CERTIFICATE = '';
const TIMEOUT_MS = 20_000;
const PAUSE_MS_MIN = 500;
const PAUSE_MS_MAX = 5000;
const UNAVAILABLE = [429, 502, 503, 504];

/** Kept in memory only, so it is gone when the page is closed or loaded again. */
let credentials = GUEST;
/** @type {Record<string, boolean>} */
let granted = {};
/** Ends the reads of a user, so that none is repeated for the next user, or shown to that one. */
let loginEnding = new AbortController();

/** Sends "change" when the user logs in or out. */
export const login = new EventTarget();

/** Sets the user of all later requests. Without arguments, the user logs out. */
export function logIn(user, password, rights = {}) {
  use(user ? `${user}:${password}` : GUEST, rights);
}

/** Logs in with the browser's certificate, if the server has asked for one and accepts it as a user. */
export async function logInByCertificate() {
  try {
    const rights = await send('GET', 'login', {as: CERTIFICATE});
    if (credentials === GUEST) {
      use(CERTIFICATE, rights);
    }
  } catch (failure) {
    if (failure.status !== 401) {
      throw failure;
    }
  }
}

function use(next, rights) {
  loginEnding.abort();
  loginEnding = new AbortController();
  granted = rights;
  credentials = next;
  login.dispatchEvent(new Event('change'));
}

/** Returns a signal that is aborted when the present login ends. */
export function loginEnd() {
  return loginEnding.signal;
}

/** Gives the present login the rights that the server has reported since. */
export function changeRights(next) {
  use(credentials, next);
}

/** Returns the name of the user, or an empty text. */
export function user() {
  if (credentials === CERTIFICATE) {
    return 'certificate';
  }
  return credentials === GUEST ? '' : credentials.slice(0, credentials.indexOf(':'));
}

/** Returns what the server has answered to `check` for the current user. */
export function rights() {
  return granted;
}

/** An error that the server has returned, or no reply at all, which has the status 0. */
export class RequestFailure extends Failure {
  constructor(status, name, message) {
    super(message);
    this.status = status;
    this.name = name;
  }
}

/** Most of the server's explanations begin in lower case, and have no full stop. */
export function sentence(text) {
  return `${text.charAt(0).toUpperCase()}${text.slice(1).replace(/\.$/, '')}.`;
}

function authorization(text) {
  return `Basic ${btoa(String.fromCharCode(...new TextEncoder().encode(text)))}`;
}

/**
 * @param {string} method
 * @param {string} path
 * @param {{body?: BodyInit, json?: object, headers?: object, signal?: AbortSignal, as?: string, isFile?: boolean, isSlow?: boolean, isWrite?: boolean}} options
 */
async function send(method, path, {body, json, headers = {}, signal, as = credentials, isFile = false, isSlow = isFile, isWrite = false} = {}) {
  // A browser would resolve these names, and send the request to another znode.
  if (/\/\.\.?(?:\/|$)/.test(path.split('?')[0])) {
    throw new Failure('A znode cannot be named “.” or “..”.');
  }
  const signals = [signal, !isSlow && AbortSignal.timeout(TIMEOUT_MS)].filter(each => each);
  const type = json === undefined ? 'application/octet-stream' : 'application/json';
  try {
    const response = await fetch(new URL(`v1/${path}`, document.baseURI), {
      method,
      body: json === undefined ? body : JSON.stringify(json),
      cache: 'no-store',
      signal: AbortSignal.any(signals),
      headers: {
        ...(as === CERTIFICATE ? {} : {Authorization: authorization(as)}),
        'X-Requested-With': 'Paddock console',
        // A browser repeats a request by itself if its connection ends. The server rejects the second one with this name.
        ...(isWrite ? {'X-Send-Once': crypto.getRandomValues(new Uint32Array(4)).join('-')} : {}),
        ...((body ?? json) === undefined ? {} : {'Content-Type': type}),
        ...headers,
      },
    });
    if (!response.ok) {
      throw as === GUEST && response.status === 401 ? new RequestFailure(401, 'AuthFailed', 'Log in to see this.') : await failureIn(response);
    }
    if (isFile) {
      return {name: /filename="(.*)"/.exec(response.headers.get('Content-Disposition'))[1], data: await response.blob()};
    }
    return response.status === 204 ? {} : await response.json();
  } catch (failure) {
    if (failure instanceof RequestFailure || signal?.aborted) {
      throw failure;
    }
    throw new RequestFailure(0, 'ConnectionLoss', 'The server does not answer.');
  }
}

/** A proxy answers with a page of its own, for example if the server is down or the request is too long for it. */
async function failureIn(response) {
  if (response.headers.get('Content-Type') === 'application/json') {
    const {error, message, step} = await response.json();
    return error === 'Resent'
      ? new RequestFailure(0, 'ConnectionLoss', 'The reply of the server was lost.')
      : Object.assign(new RequestFailure(response.status, error, sentence(message)), {step});
  }
  return response.status >= 500
    ? new RequestFailure(0, 'ConnectionLoss', 'The server does not answer.')
    : new RequestFailure(response.status, 'Proxy', `A proxy has refused the request: ${response.status} ${response.statusText}.`);
}

/** Reads from the server, and fails at once if it cannot be reached. */
export function readOnce(path, {signal = undefined} = {}) {
  return send('GET', path, {signal: AbortSignal.any([signal, loginEnding.signal].filter(each => each))});
}

/** Returns the `name` and the `data` of a file, however long that takes. */
export function download(path) {
  return send('GET', path, {isFile: true, signal: loginEnding.signal});
}

/**
 * Reads from the server. While it cannot be reached, tries again until `signal` or the end of the login ends that.
 *
 * @param path what follows /v1/
 */
export async function read(path, {signal: own = /** @type {AbortSignal | undefined} */ (undefined)} = {}) {
  const signal = AbortSignal.any([own, loginEnding.signal].filter(each => each));
  const report = watchRequest();
  try {
    for (let pause = PAUSE_MS_MIN; ; pause = Math.min(2 * pause, PAUSE_MS_MAX)) {
      try {
        return await send('GET', path, {signal});
      } catch (failure) {
        if (!(failure instanceof RequestFailure) || (failure.status !== 0 && !UNAVAILABLE.includes(failure.status))) {
          throw failure;
        }
        report.failed(messageOf(failure));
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
    signal.addEventListener('abort', () => {
      clearTimeout(timer);
      reject(signal.reason);
    });
  });
}

/** Asks what a write would do, and changes nothing. */
export function dryRun(method, path, options) {
  return send(method, `${path}?dryRun=true`, options);
}

/** Sends a request to its end. While the server replays its log, it returns the progress, and the request is repeated. */
export async function ask(method, path, options = {}) {
  const same = {as: credentials, ...options};
  let reply = await send(method, path, same);
  while (reply.reading) {
    options.progress?.(reply.percent);
    reply = await send(method, `${path}&reading=${reply.reading}`, same);
  }
  return reply;
}

/** Changes something. Never tries again by itself, because a write without a reply may have been executed. */
export async function write(method, path, options = {}) {
  const report = watchRequest();
  try {
    return await ask(method, path, {...options, isWrite: true});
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
  return address(`znodes${encoded(path)}`, parameters);
}

/** Adds the parameters to an address, except those that are empty or false. */
export function address(path, parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value !== '' && value !== false && value !== undefined);
  return given.length === 0 ? path : `${path}?${new URLSearchParams(given)}`;
}
