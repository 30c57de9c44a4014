/** Compares a source with the current znodes as the shell's `plan` does. `SharedPlansTest` keeps the two equal. */

import {isSameAcl} from './acl.js';
import {hasSameData} from './bytes.js';
import {Failure} from './failure.js';
import {ancestry, comparePaths, isWithin, parentOf, SYSTEM} from './paths.js';
import {claiming, isInRecord, isOutsideRecord, mayPrune, recordOf, recordsIn} from './records.js';

const UPDATES = /** @type {const} */ (['set', 'setAcl', 'advance']);
/** A number in a name that is further ahead is probably a time. */
const NUMBERS_MAX = 100_000;
/** The server could delete an empty container while more numbers are used up. */
const EMPTY_CONTAINER_NUMBER_MAX = 100;

/**
 * An existing znode, as `readSubtree` returns it.
 *
 * @typedef {Omit<import('./source.js').Wanted, 'hasSubtreeAcl'> & {stat: {version: number, aversion: number}}} Znode
 */

/**
 * @typedef {object} Change
 * @property {'create' | 'set' | 'setAcl' | 'advance' | 'delete'} action
 * @property {string} path
 * @property {Znode} [before]
 * @property {boolean} [isSecret] whether a record forbids showing its data
 * @property {import('./source.js').Wanted} [after]
 */

/**
 * @param {import('./source.js').Wanted[]} wanted
 * @param subtree as `readSubtree` returns it
 * @param prunes whether to delete the znodes that the source lacks
 * @returns {{changes: Change[], warnings: string[]}} A change of an ACL may turn out to be none, because only the server
 *     knows what `auth` stands for.
 */
export function planOf(wanted, subtree, prunes) {
  const existing = new Map(subtree.znodes.map(znode => [znode.path, znode]));
  const closed = subtree.znodes.find(({error}) => error);
  if (closed) {
    throw new Failure(`You may not read ${closed.path}, so the plan would be incomplete.`);
  }
  const newChildren = new Map(wanted.map(({path}) => [path, []]));
  wanted.slice(1).filter(({path}) => !existing.has(path)).forEach(({path}) => newChildren.get(parentOf(path)).push(path));
  const warnings = [];
  const changes = wanted.flatMap(after => {
    const before = existing.get(after.path);
    checkWritable(after, before);
    if (before && after.kind && kindText(before) !== kindText(after)) {
      warnings.push(`${after.path} exists and keeps the kind “${kindText(before)}”. Delete it first to get “${kindText(after)}”.`);
    }
    return writes(before, {...after, nextSequence: raisedNumber(before, after, newChildren.get(after.path), subtree.raisesSequences, warnings)});
  });
  const others = subtree.records.filter(({root}) => root !== wanted[0].path && existing.has(root));
  const covering = wanted.filter(({hasSubtreeAcl}) => hasSubtreeAcl);
  for (const before of extra(wanted, subtree.znodes, others)) {
    if (prunes && isOutsideRecord(before)) {
      throw new Failure(`${before.path} is the record of another source, whose subtree only the shell can keep.`);
    }
    if (prunes) {
      changes.push({action: 'delete', path: before.path, before});
    } else if (covering.some(({path}) => isWithin(path, before.path))) {
      warnings.push(`${before.path} is not in the file, so $subtreeAcl does not apply to it.`);
    }
  }
  if (prunes) {
    warnings.push(...others.map(({root, owner}) => `${root} stays, because ${owner} owns it.`));
  }
  // A restore brings back the records too.
  const secrets = new Set([...subtree.records, ...recordsIn(wanted)].flatMap(record => record.secrets));
  return {changes: changes.map(change => (secrets.has(change.path) ? {...change, isSecret: true} : change)), warnings};
}

/**
 * Returns the part of a restore's plan that harms no later znode or ACL. Fails where the shell's `restore` needs an option.
 *
 * @param earlier the znodes at the restored moment
 * @param present those of now, and the parent with its ACL
 */
export function guardedRestore({changes, warnings}, earlier, present, restoresAcls) {
  const czxids = new Map(earlier.map(({path, stat}) => [path, stat.czxid]));
  const recreated = new Set(present.filter(({path, stat}) => czxids.has(path) && czxids.get(path) !== stat.czxid).map(({path}) => path));
  // The children of a sequential znode, such as a job, are a part of it.
  const itemsOf = ({action, path}) => ['create', 'delete'].includes(action) ? ancestry(path).filter(above => /\d{10}$/.test(above)) : [];
  const taken = changes.flatMap(change => change.action === 'set' ? [change.path] : itemsOf(change)).find(path => recreated.has(path));
  if (taken) {
    throw new Failure(`Another znode with other data has taken the name of ${taken}. The shell’s restore can keep both, or either.`);
  }
  if (restoresAcls) {
    return {changes, warnings};
  }
  const isPublic = ({acl}) => acl.some(({scheme, permissions}) => scheme === 'world' && permissions.includes('r'));
  const hashesIn = acl => acl.filter(({scheme, id}) => scheme === 'digest' && !id.endsWith(':x')).map(({id}) => id);
  const readersOf = ({acl}) => acl.filter(({permissions}) => permissions.includes('r'))
    .map(({scheme, id}) => `${scheme}:${scheme === 'digest' ? id.split(':')[0] : id}`);
  const pathsOf = test => new Set(changes.filter(test).map(({path}) => path));
  const deleted = pathsOf(({action}) => action === 'delete');
  const closed = pathsOf(({action, before, after}) => action === 'setAcl' && !isPublic(before) && isPublic(after));
  const known = [...new Set(present.filter(({path}) => !deleted.has(path)).flatMap(({acl = []}) => hashesIn(acl)))];
  const notes = new Set(warnings);
  for (const {action, path, before, after} of changes) {
    if (action === 'set' && isPublic(before) && !isPublic(after)) {
      throw new Failure(`Everybody could read the protected data of ${path}. Set an ACL first.`);
    }
    if (action === 'set' && !isPublic(after)) {
      readersOf(before).filter(reader => !readersOf(after).includes(reader)).forEach(reader => notes.add(`${reader} can read the restored data of ${path}.`));
    }
    if (action === 'create' && isPublic(after) && ancestry(path).some(above => closed.has(above))) {
      notes.add(`Everybody can read the restored data of ${path}.`);
    }
    if (action === 'setAcl') {
      notes.add(`The changed ACL of ${path} stays.`);
    }
    for (const hash of hashesIn(action === 'create' ? after.acl : [])) {
      const [name] = hash.split(':');
      const hasOthers = known.some(id => id !== hash && id.startsWith(`${name}:`));
      if (hasOthers && !known.includes(hash)) {
        throw new Failure(`${path} would return with a password of ${name} that the present znodes do not accept. Use the shell’s restore --new-passwords.`);
      }
      if (hasOthers || !known.includes(hash)) {
        notes.add(`Znodes return with the earlier password of ${name}. Replace it if it has leaked.`);
      }
    }
  }
  return {changes: changes.filter(({action}) => action !== 'setAcl'), warnings: [...notes]};
}

/** Fails if a source owns a changed znode. Its next `apply` would undo the change. A new subtree has no owner. */
export function checkOwners(changes, {znodes, records}) {
  const owners = znodes.length > 0 ? claiming(znodes[0].path, records) : [];
  for (const {path} of changes) {
    const record = recordOf(path, owners);
    if (record) {
      throw new Failure(`The file changes ${path}, but ${record.owner} owns ${record.root}.`);
    }
  }
}

/** Returns warnings for changes that have passed `checkOwners`, where the shell would check or write a record. */
export function ownerWarnings(root, changes, {records}) {
  const record = recordOf(root, claiming(root, records));
  if (record && changes.length > 0) {
    const outcome = mayPrune(record, root) ? 'deletes' : 'fails because of';
    return [`${root} becomes part of ${record.root}, which ${record.owner} owns. Its next apply with --prune ${outcome} these znodes.`];
  }
  return changes.some(({action}) => action === 'delete')
    ? [`No source owns ${root}, so other programs may have written the znodes to delete. The shell would need --adopt.`]
    : [];
}

/**
 * Returns a change as a step of `POST /v1/imports`.
 *
 * @param {Change} change
 */
export function stepOf({action, path, before, after}) {
  const {data = null, encoding, acl, kind, ttl, nextSequence} = after ?? {};
  const fields = {
    create: {data, encoding, acl, kind, ttl, nextSequence},
    set: {data, encoding, version: before?.stat.version},
    setAcl: {acl, version: before?.stat.aversion},
    advance: {nextSequence},
    delete: {version: before?.stat.version},
  };
  return {[action]: path, ...fields[action]};
}

export function kindText({kind = 'persistent', ttl = undefined}) {
  return ttl ? `ttl ${ttl}` : kind;
}

function checkWritable({path, isRestored = false}, before) {
  if (isWithin(SYSTEM, path) || (isInRecord(path) && !isRestored)) {
    throw new Failure(`${path} is reserved.`);
  }
  if (before?.kind === 'ephemeral') {
    throw new Failure(`${path} is ephemeral: it belongs to a session.`);
  }
}

/** @returns {Change[]} */
function writes(before, after) {
  const {path} = after;
  if (!before) {
    return [{action: 'create', path, after: {data: null, ...after}}];
  }
  const isNeeded = {
    set: after.data !== undefined && !hasSameData(before, after),
    setAcl: after.acl !== undefined && !isSameAcl(before.acl, after.acl),
    advance: after.nextSequence !== undefined,
  };
  return UPDATES.filter(action => isNeeded[action]).map(action => ({action, path, before, after}));
}

/** Returns the next sequence number of a znode, or undefined if creating its children reaches that anyway. */
function raisedNumber(before, after, newChildren, isAtOnce, warnings) {
  const reached = (before?.nextSequence ?? 0) + newChildren.length;
  let next = after.nextSequence ?? newChildren.reduce((max, path) => Math.max(max, Number(/(?<!\d)\d{10}$/.exec(path) ?? -1) + 1), 0);
  const isEmptyContainer = (before ?? after).kind === 'container' && newChildren.length === 0 && !before?.stat.numChildren;
  if (!isAtOnce && isEmptyContainer && next > Math.max(reached, EMPTY_CONTAINER_NUMBER_MAX)) {
    warnings.push(`The empty container ${after.path} does not keep its sequence number.`);
    next = EMPTY_CONTAINER_NUMBER_MAX;
  } else if (after.nextSequence === undefined && next - reached > NUMBERS_MAX) {
    warnings.push(`Sequential znodes below ${after.path} do not continue after ${next - 1}. Set $sequence if they must.`);
    next = reached;
  }
  return next > reached ? next : undefined;
}

/** Returns the znodes that the source lacks and may delete, children first. */
function extra(wanted, current, others) {
  const foreign = current.filter(({path, kind}) => kind === 'ephemeral' || isInRecord(path) || recordOf(path, others));
  const kept = new Set([...wanted.map(({path}) => path), ...foreign.flatMap(({path}) => ancestry(path))]);
  return current.filter(({path}) => !kept.has(path)).sort((one, other) => comparePaths(other.path, one.path));
}
