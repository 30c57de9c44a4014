import {Failure} from './failure.js';

export const OPEN = 'world:anyone:cdrwa';

export const PERMISSIONS = {
  r: 'read',
  w: 'change the data',
  c: 'create children',
  d: 'delete children',
  a: 'change the ACL',
};

function who({scheme, id}) {
  switch (scheme) {
    case 'world':
      return 'Anyone';
    case 'digest':
      return `User ${id.slice(0, id.indexOf(':'))}`;
    case 'ip':
      return `Clients at ${id}`;
    case 'x509':
      return `Certificate of ${id}`;
    case 'sasl':
      return `SASL user ${id}`;
    default:
      return `${scheme}:${id}`;
  }
}

/** Returns an entry of an ACL for people: who may do what. */
export function readable(entry) {
  const may = Object.keys(PERMISSIONS).filter(letter => entry.permissions.includes(letter));
  return {
    who: who(entry),
    may: may.length === Object.keys(PERMISSIONS).length ? 'everything' : may.map(letter => PERMISSIONS[letter]).join(', '),
    source: entryText(entry),
  };
}

/** Returns an entry as the shell and the API write it. */
export function entryText({scheme, id, permissions}) {
  return `${scheme}:${id}:${permissions}`;
}

export function aclText(acl) {
  return acl.map(entryText).join(',');
}

/** Reads an ACL as the shell does. A comma before `OU=` belongs to the name in a certificate. */
export function parseAcl(text) {
  return text.split(/(?<!\\),(?![^:,=]*=)/).map(entry => {
    const parts = /^([^:]*):(.*):([^:]*)$/s.exec(entry)?.slice(1) ?? [];
    const [scheme, id, letters = '?'] = parts.map(part => part.replace(/^[ \t\r\n]+|[ \t\r\n]+$/g, ''));
    if (/[^cdrwa]/.test(letters)) {
      throw new Failure(`“${entry}” is not an ACL entry such as ${OPEN}.`);
    }
    return {scheme, id, permissions: [...'cdrwa'].filter(letter => letters.includes(letter)).join('')};
  });
}

/** Returns whether two ACLs have the same entries, in any order. */
export function isSameAcl(one, other) {
  const [left, right] = [one, other].map(acl => [...new Set(acl.map(entryText))].sort().join());
  return left === right;
}

/** Returns whether the server has hidden a password hash in an ACL, because the user lacks the permission Admin. */
export function hidesHashes(acl) {
  return acl.some(({scheme, id}) => scheme === 'digest' && id.endsWith(':x'));
}
