export const PERMISSIONS = {
  r: 'read',
  w: 'change the data',
  c: 'create children',
  d: 'delete children',
  a: 'change the ACL',
};

/** A comma, but not one after a backslash, nor one before the next part of a certificate's name, `OU=`. */
const SEPARATOR = /(?<!\\),(?![^:,=]*=)/;

const INVISIBLE = String.raw`\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\uFFFE\uFFFF`;

/** What the parser would split or strip, or a reader take for another entry or for the arrow of a plan. */
const MISLEADING = new RegExp(String.raw`[${INVISIBLE}]|${SEPARATOR.source}|^"|^[^:]*:(?:\p{Z}|[^:]*:.*,)|\p{Z}$|->`, 'u');

const ESCAPED = new RegExp(`[${INVISIBLE},]`, 'gu');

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

/** Returns an entry as the shell writes it. The server's class `AclNotation` explains the quotes. */
export function entryText({scheme, id, permissions}) {
  const identity = `${scheme}:${id}`;
  return `${MISLEADING.test(identity) ? quoted(identity) : identity}:${permissions}`;
}

function quoted(identity) {
  const code = unit => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `"${identity.replace(/["\\]/g, '\\$&').replace(ESCAPED, found => found.split('').map(code).join(''))}"`;
}

export function aclText(acl) {
  return acl.map(entryText).join(',');
}

/** Returns whether the server has hidden a password hash in an ACL, because the user lacks the permission Admin. */
export function hidesHashes(acl) {
  return acl.some(({scheme, id}) => scheme === 'digest' && id.endsWith(':x'));
}
