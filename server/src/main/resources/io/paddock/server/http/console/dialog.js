import {login, loginEnd, write} from './api.js';
import {button, element, fill} from './dom.js';
import {Failure, messageOf} from './failure.js';

const SENT = 'The change has been sent, and cannot be cancelled any more.';

/**
 * What one press of a dialog's button has begun. It ends when the user goes back, or leaves the dialog, the view or the login.
 *
 * @typedef {object} Attempt
 * @property {AbortSignal} signal ends the reads that precede the write
 * @property {typeof write} write sends the change, unless the attempt has ended. Dialogs write in no other way.
 */

/**
 * Opens a dialog with a form, which Esc closes.
 *
 * @param {object} options
 * @param {string} options.title the heading
 * @param {any} options.content elements and texts
 * @param {string} [options.action] the text of the button that submits the form
 * @param {(form: any, attempt: Attempt) => Promise<any>} [options.submit] runs then with the form and an {@link Attempt}, if there is something to do. The dialog closes afterwards, but stays open
 *     with the message if this fails, or if it returns false.
 * @param {(result: any) => any} [options.done] gets the result of `submit`, unless the user has left the dialog meanwhile
 * @param {{text: string, go: () => void}} [options.back] the `text` of a button that returns from a review, and the function `go` that does so
 * @param {() => boolean} [options.hasDraft] returns whether the user has typed a text, which is discarded only after a question
 * @param {AbortController} [options.ending] is aborted when the dialog closes
 * @param {string} [options.style] "wide" for much text, "danger" for what cannot be undone
 */
export function openDialog({
  title, content, action = '', submit = undefined, done = undefined, back = undefined, hasDraft = () => false,
  ending = new AbortController(), style = '',
}) {
  const message = element('p.error', {role: 'alert'});
  const progress = element('p.hint', {role: 'status', hidden: true}, SENT);
  const send = element('button.primary', {type: 'submit'}, action);
  const cancel = button('Cancel', leave);
  const backButton = button(back?.text, () => {
    endAttempt();
    back.go();
  }, {hidden: true});
  const form = element('form', {onsubmit},
    element('h2', {}, title),
    element('div.content', {}, [content].flat()),
    message,
    progress,
    element('footer', {}, submit && cancel, back && backButton, send));
  const dialog = element('dialog', {onclose: close, oncancel, onkeydown}, form);
  dialog.className = style;
  let running;
  let isSent = false;

  /** The `cancel` of a file picker arrives here too. */
  function oncancel(event) {
    if (event.target === dialog) {
      event.preventDefault();
      leave();
    }
  }

  /** Browsers do not let a page prevent a second `cancel` in a row, so the key itself is handled too. */
  function onkeydown(event) {
    if (event.key === 'Escape' && !event.isComposing) {
      event.preventDefault();
      leave();
    }
  }

  /** The attempt ends before the question, so it also ends if the user keeps the draft. */
  function leave() {
    endAttempt();
    if (!dialog.isConnected || !hasDraft() || confirm(isSent ? `${SENT} If it fails, your text is lost. Close anyway?` : 'Discard your changes?')) {
      close();
      if (isSent) {
        notify(`${SENT} Its result will appear here.`);
      }
    }
  }

  function close() {
    ending.abort();
    dialog.close();
    dialog.remove();
  }

  /** A write that was sent runs to its end, because only its reply tells what has happened. */
  function endAttempt() {
    if (running && !isSent) {
      running.abort();
      running = undefined;
      send.disabled = false;
    }
  }

  function showSent(isNowSent) {
    isSent = backButton.disabled = isNowSent;
    progress.hidden = !isSent;
    cancel.textContent = isSent ? 'Close' : 'Cancel';
  }

  /** @returns {Attempt} */
  function attemptOf(signal) {
    return {
      signal,
      write(method, path, options) {
        signal.throwIfAborted();
        showSent(true);
        const writer = loginEnd();
        return write(method, path, options).finally(() => showSent(false)).then(
          reply => (writer.aborted ? conceal('has been made') : reply),
          failure => (writer.aborted ? conceal('has failed, or has got no reply') : Promise.reject(failure)));
      },
    };
  }

  async function onsubmit(event) {
    event.preventDefault();
    if (send.disabled) {
      return;
    }
    send.disabled = true;
    fill(message);
    const own = running = new AbortController();
    const signal = AbortSignal.any([own.signal, ending.signal]);
    try {
      const result = await submit?.(form, attemptOf(signal));
      if (result !== false && !signal.aborted) {
        close();
        done?.(result);
      }
    } catch (failure) {
      if (!signal.aborted) {
        fill(message, messageOf(failure));
      } else if (!own.signal.aborted && failure.name !== 'AbortError') {
        report(title, [messageOf(failure)]);
      }
    } finally {
      if (running === own) {
        endAttempt();
      }
    }
  }

  login.addEventListener('change', leave, {signal: ending.signal});
  if (submit) {
    addEventListener('hashchange', leave, {signal: ending.signal});
    addEventListener('beforeunload', event => (isSent || hasDraft()) && event.preventDefault(), {signal: ending.signal});
  }
  document.body.append(dialog);
  dialog.showModal();
  return {form, send, back: backButton, message};
}

/** Ends an attempt whose user has logged out. The next user learns the outcome, but no path, reason or password. */
function conceal(outcome) {
  const text = `A change of the previous login ${outcome}.`;
  notify(text);
  throw Object.assign(new Failure(text), {name: 'AbortError'});
}

/** Returns a box to tick with its label. */
export function checkbox(box, ...label) {
  return element('label.check', {}, box, element('span', {}, ...label));
}

/** Returns a labelled field of a form. */
export function field(label, input, hint) {
  return element('label.field', {}, element('span', {}, label), input, hint && element('small', {}, hint));
}

/** Returns a box that the user must tick before the form can be submitted, so that a second press of a key skips no warning. */
export function consent(text) {
  return element('label.check', {}, element('input', {type: 'checkbox', name: 'consent', required: true}), text);
}

let hiding;

/** Shows for some seconds what was done. */
export function notify(text) {
  document.getElementById('notice')?.remove();
  clearTimeout(hiding);
  const notice = element('div', {id: 'notice', role: 'status'}, text);
  document.body.append(notice);
  hiding = setTimeout(() => notice.remove(), 5000);
}

/** Like `notify`, but warnings stay until the user has read them. */
export function report(text, warnings) {
  if (warnings.length === 0) {
    notify(text);
  } else {
    openDialog({title: text, content: warningList(warnings), action: 'Close'});
  }
}

export function warningList(warnings) {
  return warnings.length > 0 && element('div.warning.lines', {}, warnings.map(warning => element('p', {}, warning)));
}
