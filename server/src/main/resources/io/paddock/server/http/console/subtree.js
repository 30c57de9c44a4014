import {read, rights, znode} from './api.js';
import {ancestry, childOf, encoded, isWithin, SYSTEM} from './paths.js';
import {RECORD, recordsIn} from './records.js';

/**
 * Reads what an export or a plan depends on.
 *
 * @returns the `znodes` as of one `zxid`, parents first, or none if the root is missing; the `records` in and above
 *     them; the `missingParents` of the root; and the `clusterId`
 */
export async function readSubtree(root, signal = undefined) {
  const above = ancestry(root).slice(0, -1);
  const {zxid, history, znodes = []} = await read(`trees${encoded(root)}`, {signal}).catch(failure => (failure.status === 404 ? {} : Promise.reject(failure)));
  const records = await readRecords(above, signal);
  const parents = await Promise.all(znodes.length > 0 ? [] : above.map(path => find(path, 'none', signal)));
  const own = znodes.filter(({path}) => root !== '/' || !isWithin(SYSTEM, path));
  return {
    zxid,
    clusterId: history ?? parents.find(parent => parent.history)?.history,
    znodes: own,
    raisesSequences: rights().raisesSequences,
    records: [...records, ...recordsIn(own)],
    missingParents: parents.filter(({error}) => error === 'NoNode').map(({path}) => path),
  };
}

/**
 * Reads the records of these znodes, as far as they have one.
 *
 * @param {string[]} roots
 * @param {AbortSignal} [signal]
 */
export async function readRecords(roots, signal) {
  const found = await Promise.all(roots.map(path => find(childOf(path, RECORD), 'auto', signal)));
  return recordsIn(found.filter(({error}) => error !== 'NoNode'));
}

function find(path, encoding, signal) {
  return read(znode(path, {encoding}), {signal}).catch(failure =>
    (['NoNode', 'NoAuth'].includes(failure.name) ? {path, error: failure.name} : Promise.reject(failure)));
}
