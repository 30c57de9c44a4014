/** An expected error, whose message is written for the user. */
export class Failure extends Error {}

/** Returns the text to show for anything that was thrown. A bug goes to the browser's log, like an uncaught error. */
export function messageOf(thrown) {
  if (thrown instanceof Failure) {
    return thrown.message;
  }
  if (thrown.name === 'AbortError') {
    return 'The request was cancelled.';
  }
  reportError(thrown);
  return 'The console has failed. Reload the page; the log of the browser has the details.';
}

/**
 * Fails because a library could not be loaded on first use. A browser does not try that again.
 * @returns {never}
 */
export function failToLoad() {
  throw new Failure('A part of the console could not be loaded. Reload the page.');
}
