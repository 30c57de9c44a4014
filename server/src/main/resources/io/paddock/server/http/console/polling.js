import {login, readOnce} from './api.js';
import {messageOf} from './failure.js';

/** A state of the ensemble that the server has not confirmed for so long is unknown. */
const FRESH_MS = 5000;
/** A request that takes long is repeated less often, so that an open page causes little load. */
const REST_FACTOR = 4;
const REST_MS_MAX = 15_000;

/**
 * Follows a state of the ensemble for as long as the page is open. A state stops counting as soon as a request fails, the
 * server is late, the page goes to the background, or the user changes.
 *
 * @param show gets each reply
 * @param unknown gets the reason why the last reply no longer counts
 */
export function followFresh(path, ms, show, unknown) {
  let timer;
  let lateTimer;
  let ending = new AbortController();
  const restart = () => {
    ending.abort();
    ending = new AbortController();
    [timer, lateTimer].forEach(clearTimeout);
    unknown('');
    if (!document.hidden) {
      expectReply();
      load(ending.signal);
    }
  };
  const expectReply = () => {
    clearTimeout(lateTimer);
    lateTimer = setTimeout(() => unknown('The server does not answer.'), FRESH_MS);
  };
  const load = async signal => {
    const outcome = await readOnce(path, {signal}).then(reply => () => show(reply), failure => () => unknown(messageOf(failure)));
    if (!signal.aborted) {
      expectReply();
      timer = setTimeout(() => load(signal), ms);
      outcome();
    }
  };
  login.addEventListener('change', restart);
  document.addEventListener('visibilitychange', restart);
  restart();
}

/**
 * Runs `load` again and again, but not while the page is in the background. Ends when `signal` is aborted.
 *
 * @param failed gets each failure of `load`, which does not end this
 */
export async function poll(load, ms, signal, failed) {
  while (!signal.aborted) {
    const begin = performance.now();
    if (!document.hidden) {
      try {
        await load();
      } catch (failure) {
        if (!signal.aborted) {
          failed(failure);
        }
      }
    }
    await pause(Math.max(ms, Math.min(REST_MS_MAX, REST_FACTOR * (performance.now() - begin))), signal);
  }
}

/**
 * Waits for some time, or until the user comes back to the page.
 *
 * @returns {Promise<void>}
 */
function pause(ms, signal) {
  return new Promise(resolve => {
    const end = () => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', end);
      signal.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, ms);
    document.addEventListener('visibilitychange', end);
    signal.addEventListener('abort', end, {once: true});
  });
}
