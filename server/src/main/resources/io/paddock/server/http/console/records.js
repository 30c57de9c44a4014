/** The znodes in which the shell's `apply` records which source owns a subtree, and which znodes hold secrets. */

import {read, znode} from './api.js';
import {jsonMistake} from './json.js';
import {childOf, isWithin, nameOf, parentOf} from './paths.js';

const RECORD = '.provisioned';

/**
 * @typedef {object} SourceRecord
 * @property {string} root the subtree that the source owns
 * @property {string} owner the source, in words
 * @property {string[]} secrets their paths
 * @property {string[] | undefined} owned the only children of the root that the source may prune; undefined for all
 * @property {boolean} isHidden whether the user may not read the record, so that its secrets are unknown
 */

const stringsIn = list => (Array.isArray(list) ? list.filter(item => typeof item === 'string') : []);

/** @returns {SourceRecord[]} the records among these znodes. Later shells may add fields, and other values of `owns`. */
function recordsIn(znodes) {
  return znodes.filter(({path}) => nameOf(path) === RECORD).map(({path, data, error}) => {
    const {source, secrets, owns, root: named} = (jsonMistake(data ?? '') ? null : JSON.parse(data)) ?? {};
    const root = parentOf(path);
    // A record that was copied, or written below a chroot, names another root than its parent.
    const bases = [...new Set(stringsIn([root, named]))];
    return {
      root,
      owner: typeof source === 'string' ? `the source “${source}”` : `the source in ${path}`,
      secrets: bases.flatMap(base => stringsIn(secrets).map(secret => (secret === '' ? base : childOf(base, secret)))),
      owned: owns === undefined || owns === 'all' ? undefined : stringsIn(owns),
      isHidden: Boolean(error),
    };
  });
}

/** Returns the record of the innermost subtree that contains a path, or undefined. */
export function recordOf(path, records) {
  return records.filter(({root}) => isWithin(root, path)).sort((one, other) => other.root.length - one.root.length)[0];
}

/** Returns whether the source of a record may prune a path below its root. */
function mayPrune({root, owned}, path) {
  return owned === undefined || owned.some(name => isWithin(childOf(root, name), path));
}

/** Leaves out a record at `/` that does not claim a subtree. An `apply` with a forgotten root has left it there. */
export function claiming(root, records) {
  return records.filter(record => record.root !== '/' || root === '/' || mayPrune(record, root));
}

/**
 * Reads the records of these znodes, as far as they have one.
 *
 * @param {string[]} roots
 * @param {AbortSignal} [signal]
 */
export async function readRecords(roots, signal) {
  const found = await Promise.all(roots.map(root => childOf(root, RECORD)).map(path => read(znode(path), {signal}).catch(failure =>
    (['NoNode', 'NoAuth'].includes(failure.name) ? {path, error: failure.name} : Promise.reject(failure)))));
  return recordsIn(found.filter(({error}) => error !== 'NoNode'));
}
