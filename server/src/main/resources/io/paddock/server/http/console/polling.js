/**
 * Runs `load` again and again, but not while the page is in the background. Ends when `signal` is aborted.
 *
 * @param failed gets each failure of `load`, which does not end this
 */
export async function poll(load, ms, signal, failed) {
  while (!signal.aborted) {
    if (!document.hidden) {
      try {
        await load();
      } catch (failure) {
        if (!signal.aborted) {
          failed(failure);
        }
      }
    }
    await pause(ms, signal);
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
      resolve();
    };
    const timer = setTimeout(end, ms);
    document.addEventListener('visibilitychange', end);
    signal.addEventListener('abort', end, {once: true});
  });
}
