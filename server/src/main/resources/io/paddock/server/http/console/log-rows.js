/** Groups the changes in the log as their authors have meant them. */

import {ancestry, commonRoot, parentOf} from './paths.js';

/** A session's deletions belong together unless it pauses for longer. */
export const PAUSE_MS_MAX = 60_000;

/**
 * @typedef {{operation: string, path: string, time: number, zxid: string, session: string, user: string, address: string}} Change
 * @typedef {object} Row
 * @property {Change[]} changes the oldest first
 * @property {Change} top the change of the topmost znode
 * @property {string} root the smallest subtree whose restore undoes all of them
 */

/**
 * Returns a row for each transaction, the newest first. Most clients delete a subtree znode by znode, so a session's run of
 * deletions has one row for each subtree, or one for all if they are siblings.
 *
 * @param {Change[]} changes the oldest first
 * @returns {Row[]}
 */
export function rowsOf(changes) {
  /** @type {Change[][]} */
  const runs = [];
  /** @type {Map<string, Change[]>} */
  const open = new Map();
  for (const transaction of Map.groupBy(changes, ({zxid}) => zxid).values()) {
    const [{session, time}] = transaction;
    const run = open.get(session);
    const isDeletion = transaction.every(({operation}) => operation === 'delete');
    if (isDeletion && run && time - run[run.length - 1].time <= PAUSE_MS_MAX) {
      run.push(...transaction);
    } else {
      runs.push(transaction);
      isDeletion ? open.set(session, transaction) : open.delete(session);
    }
  }
  const order = new Map(changes.map((change, index) => [change, index]));
  const end = (/** @type {Row} */ row) => order.get(row.changes[row.changes.length - 1]) ?? 0;
  return runs.flatMap(bySubtree).map(rowOf).sort((one, other) => end(other) - end(one));
}

/** @param {Change[]} run */
function bySubtree(run) {
  if (run.some(({operation}) => operation !== 'delete')) {
    return [run];
  }
  const deleted = new Set(run.map(({path}) => path));
  const subtrees = Map.groupBy(run, ({path}) => ancestry(path).find(above => deleted.has(above)) ?? path);
  const parents = new Set([...subtrees.keys()].map(parentOf));
  return parents.size === 1 && !parents.has('/') ? [run] : [...subtrees.values()];
}

/**
 * @param {Change[]} changes
 * @returns {Row}
 */
function rowOf(changes) {
  const depth = (/** @type {Change} */ change) => ancestry(change.path).length;
  return {
    changes,
    top: changes.reduce((top, next) => (depth(next) < depth(top) ? next : top)),
    // A created znode has no earlier state, but its parent has.
    root: commonRoot(changes.map(({operation, path}) => (operation === 'create' ? parentOf(path) : path))),
  };
}
