/** The znodes in which the shell's `apply` records which source owns a subtree, and which znodes hold secrets. */

import {parseJson} from './json.js';
import {childOf, isWithin, nameOf, parentOf} from './paths.js';

export const RECORD = '.provisioned';

/**
 * @typedef {object} SourceRecord
 * @property {string} root the subtree that the source owns
 * @property {string} owner the source, in words
 * @property {string[]} secrets their paths
 * @property {boolean} isHidden whether the user may not read the record, so that its secrets are unknown
 */

/** @returns {SourceRecord[]} the records among these znodes */
export function recordsIn(znodes) {
  return znodes.filter(({path}) => nameOf(path) === RECORD).map(({path, data, error}) => {
    const {source, secrets, root: named} = parseJson(data ?? '')?.kind === 'object' ? JSON.parse(data) : {};
    const root = parentOf(path);
    const base = typeof named === 'string' ? named : root;
    return {
      root,
      owner: typeof source === 'string' ? `the source “${source}”` : `the source in ${path}`,
      secrets: Array.isArray(secrets) ? secrets.map(secret => (secret === '' ? base : childOf(base, secret))) : [],
      isHidden: Boolean(error),
    };
  });
}

/** Returns the record of the innermost subtree that contains a path, or undefined. */
export function recordOf(path, records) {
  return records.filter(({root}) => isWithin(root, path)).sort((one, other) => other.root.length - one.root.length)[0];
}

/** Returns whether a znode has the data of a record that `--record` keeps outside its subtree. */
export function isOutsideRecord({data = ''}) {
  return String(data).startsWith('{"source":') && data.includes('","root":"/');
}

/** Returns whether a path is a record or below one. */
export function isInRecord(path) {
  return path.split('/').includes(RECORD);
}
