import {address, ask} from './api.js';
import {checkbox, field} from './dialog.js';
import {element} from './dom.js';
import {PAUSE_MS_MAX, rowsOf} from './log-rows.js';
import {encoded} from './paths.js';
import {openPlanDialog} from './plan-dialog.js';

/** The server replays its log for each page, so a long run of deletions is read in the longest ones. */
const RUN_PAGE = 20_000;

const RECREATED = {'': 'Stop the plan', keep: 'Keep their present data', overwrite: 'Overwrite them'};

/**
 * Returns the zxid before another one.
 *
 * @param {string} zxid
 */
export const before = zxid => `0x${(BigInt(zxid) - 1n).toString(16)}`;

/**
 * Plans at once to undo a row of the log.
 *
 * @param {import('./log-rows.js').Row} row
 * @param {(root: string) => void} done
 */
export function openUndo(row, done) {
  const {form, send} = openRestore(row.root, before(row.changes[0].zxid), done, signal => beginningOf(row, signal));
  form.requestSubmit(send);
}

/**
 * The period, a filter or the length of the list may hide the beginning of a run of deletions. A restore to the first
 * listed one would bring back only a part.
 *
 * @param {import('./log-rows.js').Row} row
 * @param {AbortSignal} signal
 */
async function beginningOf({changes, root}, signal) {
  let [first] = changes;
  while (first.operation === 'delete') {
    const since = new Date(first.time - PAUSE_MS_MAX).toISOString();
    const log = await ask('GET', address(`log${encoded(root)}`, {since, until: before(first.zxid), limit: RUN_PAGE}), {signal});
    const last = {...first, path: root};
    const [earliest] = rowsOf([...log.changes, last]).find(each => each.changes.includes(last))?.changes ?? [last];
    if (earliest === last) {
      break;
    }
    first = earliest;
  }
  return before(first.zxid);
}

/**
 * Brings back a subtree as it was.
 *
 * @param {string} path
 * @param {string} moment
 * @param {(root: string) => void} done
 * @param {(signal: AbortSignal) => Promise<string>} [corrected] returns a better moment, unless the user types another
 */
export function openRestore(path, moment, done, corrected) {
  const text = {required: true, autocomplete: 'off', spellcheck: 'false'};
  const root = element('input', {name: 'root', value: path, pattern: '/|(/[^\\/]+)+', ...text});
  const at = element('input', {name: 'at', value: moment, ...text});
  const [prunes, acls, passwords] = ['prunes', 'acls', 'newPasswords'].map(name => element('input', {type: 'checkbox', name}));
  const recreated = element('select', {name: 'recreated'}, Object.entries(RECREATED).map(([value, label]) => element('option', {value}, label)));
  /** The server's messages name the options of the shell. */
  const option = (/** @type {string} */ name) => element('code', {}, ` --${name}`);
  return openPlanDialog({
    title: 'Restore',
    fields: element('div.content', {},
      element('div.pair', {},
        field('Subtree', root),
        field('As of', at, 'An age such as 15m, a local time such as 14:30 or 2026-03-01 14:30:05, or a zxid.')),
      checkbox(prunes, 'Delete the znodes that were created since', option('prune')),
      checkbox(acls, 'Restore the earlier ACLs too, with their passwords', option('acls')),
      checkbox(passwords, 'Give returning znodes the present passwords of their users', option('new-passwords')),
      field(['Znodes that were created again with other data', option('recreated')], recreated)),
    async request(signal) {
      if (corrected && at.value === moment) {
        at.value = await corrected(signal);
      }
      const parameters = {at: withZone(at.value.trim()), prune: prunes.checked, acls: acls.checked, newPasswords: passwords.checked, recreated: recreated.value};
      return {path: `restores${encoded(root.value)}`, parameters};
    },
    done,
  });
}

/**
 * The page shows local times, but the server takes a time without an offset for UTC.
 *
 * @param {string} text
 */
function withZone(text) {
  const [, day, time] = /^(?:(\d{4}-\d\d-\d\d)[T ])?(\d\d:[\d:.]+)$/.exec(text) ?? [];
  const now = new Date();
  const today = new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().split('T')[0];
  const local = new Date(`${day ?? today}T${time}`);
  if (!day && local > now) {
    local.setDate(local.getDate() - 1);
  }
  return time && !Number.isNaN(local.getTime()) ? local.toISOString() : text;
}
