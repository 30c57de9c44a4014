/** Writes a subtree in the format of the shell's `export`. */

import {aclText, hidesHashes, OPEN} from './acl.js';
import {Failure} from './failure.js';
import {printJson, printYaml} from './json.js';
import {childOf, nameOf, parentOf} from './paths.js';
import {isInRecord, RECORD} from './records.js';
import {FIRST_LINE, LAST_LINE} from './source.js';
import {counted} from './units.js';

/** The shell reads no deeper source. */
const LEVELS_MAX = 500;

export const FILE_FORMATS = {
  yaml: value => `${FIRST_LINE}\n${printYaml(value)}\n${LAST_LINE}\n`,
  json: value => `${printJson(value)}\n`,
};

/**
 * Returns the `text` of a file, the `count` of its znodes, and `warnings`. Fails if the file would be incomplete.
 *
 * @param subtree as `readSubtree` returns it
 * @param {{format: string, hasAcls: boolean}} options
 */
export function fileOf(subtree, {format, hasAcls}) {
  const root = subtree.znodes[0].path;
  const outsideRecords = subtree.znodes.filter(({path}) => path === root || !isInRecord(path));
  const znodes = outsideRecords.filter(({kind}) => kind !== 'ephemeral');
  const secrets = new Set(subtree.records.flatMap(record => record.secrets));
  znodes.forEach(znode => check(znode, hasAcls, secrets));
  const children = new Map(znodes.map(({path}) => [path, []]));
  znodes.slice(1).forEach(child => children.get(parentOf(child.path)).push(child));
  // The shell's apply creates the record again, which uses up a number.
  const hasRecord = subtree.znodes.some(({path}) => path === childOf(root, RECORD));

  function valueOf({path, data, encoding, acl, kind, ttl, nextSequence}, level) {
    if (level >= LEVELS_MAX) {
      throw new Failure(`${root} has more than ${LEVELS_MAX} levels. Copy it with the shell’s mirror.`);
    }
    const directives = {
      $exact: level === 0 && hasAcls,
      $acl: hasAcls && aclText(acl) !== OPEN && aclText(acl),
      $container: kind === 'container',
      $ttl: kind === 'ttl' && ttl,
      $sequence: nextSequence > children.get(path).length + Number(level === 0 && hasRecord) && nextSequence,
      $sensitive: secrets.has(path),
      [encoding === 'base64' ? '$base64' : '$data']: (data !== null || !hasAcls) && data,
    };
    const fields = [
      ...Object.entries(directives).filter(([, value]) => value !== false).map(([name, value]) => fieldOf(name, scalar(value))),
      ...children.get(path).map(child => fieldOf(nameOf(child.path).replace(/^\$/, '$$$$'), valueOf(child, level + 1))),
    ];
    return level > 0 && fields.every(({name}) => name === '"$data"') ? scalar(data) : {kind: 'object', fields};
  }

  const ephemerals = outsideRecords.length - znodes.length;
  const warnings = [
    ...(ephemerals > 0 ? [`The file leaves out ${counted(ephemerals, 'ephemeral znode')}.`] : []),
    ...znodes.filter(({path}) => secrets.has(path)).map(({path}) => `The file contains the secret ${path}.`),
    ...znodes.filter(({nextSequence}) => nextSequence < 0).map(({path}) => `The sequence number of ${path} has overflowed, and is not kept.`),
    ...subtree.records.filter(({isHidden}) => isHidden).map(({owner}) => `The file does not mark the secrets of ${owner}, which you may not read.`),
  ];
  return {text: FILE_FORMATS[format](valueOf(znodes[0], 0)), count: znodes.length, warnings};
}

function check({path, acl, error}, hasAcls, secrets) {
  if (error) {
    throw new Failure(`You may not read ${path}, so the file would be incomplete.`);
  }
  if (hasAcls && hidesHashes(acl)) {
    throw new Failure(`Only users with the permission Admin see the whole ACL of ${path}. Export without ACLs.`);
  }
  if (!hasAcls && secrets.has(path)) {
    throw new Failure(`${path} is a secret, which everybody could read in a copy without ACLs. Export with ACLs.`);
  }
}

function fieldOf(name, value) {
  return {name: JSON.stringify(name), value};
}

function scalar(value) {
  return typeof value === 'string'
    ? {kind: 'string', text: JSON.stringify(value.replaceAll('${', () => '$${'))}
    : {kind: 'other', text: String(value)};
}
