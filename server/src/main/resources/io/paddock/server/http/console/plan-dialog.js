import {address, ask, sentence} from './api.js';
import {consent, notify, openDialog, warningList} from './dialog.js';
import {button, element, fill, saveFile} from './dom.js';
import {Failure, messageOf} from './failure.js';
import {nameOf} from './paths.js';
import {counted, dateTime} from './units.js';

/** @type {Record<string, string>} */
const KINDS = {create: 'Create', change: 'Change', delete: 'Delete'};

/**
 * @typedef {{change: string, path: string, detail: string, lines: string[]}} Change
 * @typedef {{root: string, fingerprint: string, transactions: number, counts: Record<string, number>, changes: Change[], warnings: string[], zxid?: string, time?: number}} Plan
 * @typedef {{path: string, parameters: object, body?: BodyInit}} Request what the server plans, with the address after /v1/
 */

/**
 * Opens a dialog in which the user fills in fields, reviews the server's plan for them, and approves it. The server applies
 * only the plan that was reviewed.
 *
 * @param {object} options
 * @param {string} options.title
 * @param {HTMLElement} options.fields
 * @param {(signal: AbortSignal) => Promise<Request>} options.request reads the fields
 * @param {(root: string) => void} options.done
 * @param {() => boolean} [options.hasDraft]
 * @param {() => void} [options.shown] runs when the fields appear
 */
export function openPlanDialog({title, fields, request, done, hasDraft, shown}) {
  const review = element('div.review');
  const progress = element('p.hint', {role: 'status', hidden: true});
  const ending = new AbortController();
  /** @type {{plan: Plan, request: Request} | undefined} */
  let reviewed;
  const dialog = openDialog({
    title,
    content: [fields, review, progress],
    submit: (form, attempt) => (reviewed ? apply(reviewed.plan, reviewed.request, attempt) : prepare(attempt.signal)),
    done,
    back: {text: 'Back', go: () => show(undefined)},
    hasDraft,
    ending,
    style: 'wide',
  });
  show(undefined);
  return dialog;

  /** @param {typeof reviewed} next */
  function show(next) {
    reviewed = next;
    fields.hidden = Boolean(next);
    dialog.back.hidden = review.hidden = !next;
    dialog.send.textContent = next ? `Apply ${counted(countOf(next.plan), 'change')}` : 'Show the plan';
    fill(dialog.message);
    fill(review, next && describe(next.plan, () => saveRollbackFile(next.plan, next.request)));
    if (!next) {
      shown?.();
    }
  }

  /** @param {AbortSignal} signal */
  async function prepare(signal) {
    fill(progress, 'Planning…').hidden = false;
    try {
      const {path, parameters, body} = await request(signal);
      /** @type {Plan} */
      const plan = await ask('POST', address(path, parameters), {
        body,
        signal,
        isSlow: true,
        progress: (/** @type {number} */ percent) => fill(progress, `Reading the log: ${percent} %`),
      });
      signal.throwIfAborted();
      if (plan.changes.length === 0) {
        throw new Failure([`Nothing to do: ${plan.root} has all of this already.`, ...plan.warnings.map(sentence)].join(' '));
      }
      // An age would name another moment at the approval.
      show({plan, request: {path, parameters: {...parameters, at: plan.zxid}, body}});
      return false;
    } finally {
      progress.hidden = true;
    }
  }

  /**
   * @param {Plan} plan
   * @param {Request} request
   */
  async function saveRollbackFile(plan, {path, parameters, body}) {
    const {message} = dialog;
    fill(message);
    try {
      const again = await ask('POST', address(path, {...parameters, rollback: true}), {body, signal: ending.signal, isSlow: true});
      if (again.fingerprint !== plan.fingerprint) {
        throw new Failure('The tree has changed since the plan. Go back, and show it again.');
      }
      saveFile(`paddock-backup-${nameOf(plan.root) || 'root'}.json`, again.rollbackFile);
    } catch (failure) {
      fill(message, messageOf(failure));
    }
  }
}

/**
 * @param {Plan} plan
 * @param {Request} request
 * @param {import('./dialog.js').Attempt} attempt
 */
async function apply(plan, {path, parameters, body}, attempt) {
  await attempt.write('POST', address(path, {...parameters, approve: plan.fingerprint}), {body, isSlow: true});
  notify(`Applied ${counted(countOf(plan), 'change')} to ${plan.root}`);
  return plan.root;
}

/** @param {{change: string}} change */
const kindOf = ({change}) => (change in KINDS ? change : 'change');

/**
 * Counts the changes, also those that the plan does not list.
 *
 * @param {Plan} plan
 * @param {string} [kind] counts only these
 */
function countOf({counts}, kind) {
  return Object.entries(counts).filter(([change]) => !kind || kindOf({change}) === kind).reduce((sum, [, count]) => sum + count, 0);
}

/**
 * @param {Plan} plan
 * @param {() => void} saveRollbackFile
 */
function describe(plan, saveRollbackFile) {
  const {root, zxid, time, transactions, changes, warnings} = plan;
  const unlisted = countOf(plan) - changes.length;
  const counts = Object.keys(KINDS).map(kind => `${countOf(plan, kind).toLocaleString()} to ${kind}`);
  return [
    element('p', {}, element('strong', {}, `${counts.join(', ')}`), ` in ${root}`, zxid && `, as of ${dateTime(time)} (zxid ${zxid})`, '.',
      transactions > 1 && ` This takes ${transactions} transactions. If it is interrupted, plan again to finish.`),
    warningList(warnings.map(sentence)),
    warnings.length > 0 && consent('Apply in spite of this'),
    unlisted > 0 && element('p.hint', {}, `The list has the first changes of each kind, and leaves out ${unlisted.toLocaleString()}. The shell lists all.`),
    element('div.steps.plan', {}, changes.map(change => step(change, changes.length <= 5))),
    element('p.hint', {}, 'To be able to undo this with the shell, ', button('download the rollback file', saveRollbackFile, {class: 'link'}), ' first.'),
  ];
}

/**
 * @param {Change} change
 * @param {boolean} isOpen
 */
function step(change, isOpen) {
  const {path, detail, lines} = change;
  const summary = [element(`span.kind.${kindOf(change)}`, {}, KINDS[kindOf(change)]), element('span.name', {}, path), element('code', {}, detail)];
  if (lines.length === 0) {
    return element('div.plain', {}, summary);
  }
  /** @type {Record<string, string>} */
  const styles = {'+': 'added', '-': 'removed'};
  const body = element('div.diff');
  const draw = () => fill(body, lines.map(line => element(`div.${styles[line[0]] ?? 'same'}`, {}, element('span', {}, line[0]), line.slice(1))));
  return element('details', {open: isOpen, ontoggle: draw}, element('summary', {}, summary), element('div', {}, body));
}
