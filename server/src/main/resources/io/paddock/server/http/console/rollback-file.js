/** Writes the file with which the shell's `rollback` undoes an import. */

import {aclText, hidesHashes} from './acl.js';
import {dryRun} from './api.js';
import {bytesOf} from './bytes.js';
import {Failure} from './failure.js';
import {encoded} from './paths.js';
import {kindText} from './plan.js';

/** A sequence number cannot be lowered again, so `advance` is missing. */
const CHANGES = {create: 'CREATE', set: 'SET', setAcl: 'SET_ACL', delete: 'DELETE'};

/**
 * Returns the text for a plan that is not applied yet. It has the new data instead of the shell's digests, because
 * browsers offer SHA-256 only over HTTPS and on loopback.
 *
 * @param {{root: string, clusterId?: string, changes: import('./plan.js').Change[], isRestore?: boolean}} plan
 */
export async function rollbackFileOf({root, clusterId, changes, isRestore}) {
  const entries = [];
  for (const {action, path, before, after, isSecret = false} of changes.filter(change => change.action in CHANGES)) {
    if (action === 'delete' && hidesHashes(before.acl)) {
      throw new Failure(`Only users with the permission Admin see the whole ACL of ${path}, so a rollback could not restore it.`);
    }
    entries.push({
      change: CHANGES[action],
      path,
      secret: isSecret,
      before: before && {base64: base64Of(before), acl: aclText(before.acl), kind: kindText(before), sequence: before.nextSequence},
      afterBase64: after?.data === undefined ? null : base64Of(after),
      afterAcl: action === 'setAcl' ? aclText(await storedAcl(path, after.acl)) : '',
    });
  }
  const ensemble = clusterId && {clusterId: clusterId.replace('0x', '').padStart(16, '0')};
  return `${JSON.stringify({format: 1})}\n${JSON.stringify({root, ensemble, owned: !isRestore, changes: entries})}\n`;
}

/** Only the server knows what `auth` stands for. */
async function storedAcl(path, acl) {
  return (await dryRun('PUT', `acls${encoded(path)}`, {json: {acl}})).acl;
}

function base64Of(znode) {
  return znode.data === null ? null : btoa(Array.from(bytesOf(znode), byte => String.fromCharCode(byte)).join(''));
}
