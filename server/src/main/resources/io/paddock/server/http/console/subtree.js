import {read, rights, znode} from './api.js';
import {ancestry, childOf, encoded, isWithin, SYSTEM} from './paths.js';
import {RECORD, recordsIn} from './records.js';

/**
 * Reads what an export or a plan depends on.
 *
 * @returns the `znodes` as of one `zxid`, parents first, or none if the root is missing; the `records` in and above
 *     them; and the `missingParents` of the root
 */
export async function readSubtree(root) {
  const above = ancestry(root).slice(0, -1);
  const {zxid, znodes = []} = await read(`trees${encoded(root)}`).catch(failure => (failure.status === 404 ? {} : Promise.reject(failure)));
  const records = await Promise.all(above.map(path => find(childOf(path, RECORD), 'auto')));
  const parents = await Promise.all(znodes.length > 0 ? [] : above.map(path => find(path, 'none')));
  const own = znodes.filter(({path}) => root !== '/' || !isWithin(SYSTEM, path));
  return {
    zxid,
    znodes: own,
    raisesSequences: rights().raisesSequences,
    records: recordsIn([...records.filter(({error}) => error !== 'NoNode'), ...own]),
    missingParents: parents.filter(({error}) => error === 'NoNode').map(({path}) => path),
  };
}

function find(path, encoding) {
  return read(znode(path, {encoding})).catch(failure =>
    (['NoNode', 'NoAuth'].includes(failure.name) ? {path, error: failure.name} : Promise.reject(failure)));
}
