import {aclText, hidesHashes} from './acl.js';
import {read, rights, znode} from './api.js';
import {CodeField} from './code.js';
import {field, notify, openDialog} from './dialog.js';
import {element, fill} from './dom.js';
import {Failure, messageOf} from './failure.js';
import {ownerWarning} from './owner-warning.js';
import {childOf, encoded, nameOf, parentOf} from './paths.js';

/** The API deletes up to so many znodes at once. */
export const DELETED_MAX = 10_000;

const HOUR_MS = 3_600_000;

/** The kinds of znodes to create, with their parameters in the API. */
const KINDS = {
  persistent: {text: 'Persistent'},
  sequential: {text: 'Sequential: the server adds a number to the name', parameters: {sequential: true}},
  container: {text: 'Container: deleted after its last child', parameters: {container: true}},
  ttl: {text: 'With a TTL: deleted when unused', parameters: {ttl: HOUR_MS}},
};

const ACLS = {
  'world:anyone:cdrwa': 'Anyone can do everything',
  'auth::cdrwa,world:anyone:r': 'Only you can change it, anyone can read it',
  'auth::cdrwa': 'Only you can read and change it',
};

const options = texts => Object.entries(texts).map(([value, text]) => element('option', {value}, text));

/**
 * Creates a child. `done` gets its path.
 *
 * @param parentAcl A child inherits no ACL, so below a protected parent the user must choose one.
 */
export async function openCreation(parent, parentAcl, done) {
  const isOpen = parentAcl.some(({scheme, permissions}) => scheme === 'world' && permissions.includes('r') && permissions.includes('w'));
  const same = hidesHashes(parentAcl) ? {} : {[aclText(parentAcl)]: 'The same as for the parent'};
  const path = element('input', {name: 'path', autofocus: true, autocomplete: 'off', spellcheck: 'false', oninput: () => data.check()});
  const data = await CodeField.create('', () => path.value);
  const ttl = field('Time to live in ms', element('input', {name: 'ttl', type: 'number', min: '1', value: String(HOUR_MS)}));
  ttl.hidden = true;
  const kinds = Object.fromEntries(Object.entries(KINDS).filter(([kind]) => kind !== 'ttl' || rights().ttlEnabled).map(([kind, {text}]) => [kind, text]));
  const kind = element('select', {name: 'kind', onchange: () => { ttl.hidden = kind.value !== 'ttl'; }}, ...options(kinds));
  const ending = new AbortController();
  openDialog({
    title: `Create a znode in ${parent}`,
    content: [
      ownerWarning(parent, 'Its next apply with --prune can delete a znode that the source lacks.', ending.signal).place,
      field('Name', path, 'Slashes create the parents too.'),
      element('div.field', {}, element('span', {}, 'Data'), data.place),
      field('Kind', kind),
      ttl,
      field('Access', element('select', {name: 'acl', required: true}, ...options(isOpen ? ACLS : {'': 'Choose: the parent’s ACL does not protect a child', ...ACLS, ...same}))),
    ],
    action: 'Create',
    hasDraft: () => data.value !== '',
    ending,
    done,
    async submit(form, attempt) {
      const {ttl: life, acl} = form.elements;
      const name = path.value.replace(/^\/+/, '');
      if (name === '' && kind.value !== 'sequential') {
        throw new Failure('Enter a name.');
      }
      const parameters = {parents: true, ...KINDS[kind.value].parameters};
      const created = await attempt.write('POST', znode(childOf(parent, name), kind.value === 'ttl' ? {...parameters, ttl: life.value} : parameters), {
        body: new TextEncoder().encode(data.value),
        // Each character of a header is one of its bytes.
        headers: {'Paddock-Acl': String.fromCharCode(...new TextEncoder().encode(acl.value))},
      });
      notify(`Created ${created.path}`);
      return created.path;
    },
  });
  data.shown({hasFocus: false});
}

/** Copies a znode, and its descendants if it has any. `done` gets the path of the copy. */
export function openCopy({path, stat}, done) {
  openDialog({
    title: `Copy ${path}`,
    content: [
      field('Path of the copy', element('input', {name: 'to', value: `${childOf(parentOf(path), nameOf(path))}-copy`, autofocus: true, autocomplete: 'off', spellcheck: 'false'})),
      stat.numChildren > 0 && element('label.check', {}, element('input', {type: 'checkbox', name: 'recursive', checked: true}), 'With everything below it, up to 1,000 znodes'),
      element('p.hint', {}, 'The copy has the same data, ACLs, kinds and sequence numbers. Ephemeral znodes are left out.'),
    ],
    action: 'Copy',
    done,
    async submit(form, attempt) {
      const to = form.elements.to.value;
      if (!to.startsWith('/')) {
        throw new Failure('Enter a path that begins with a slash.');
      }
      const query = new URLSearchParams({from: path, recursive: form.elements.recursive?.checked ?? false});
      const {copied, ephemerals} = await attempt.write('POST', `copies${encoded(to)}?${query}`, {isSlow: true});
      notify(`Copied ${copied} ${copied === 1 ? 'znode' : 'znodes'}${ephemerals > 0 ? `, without ${ephemerals} ephemeral` : ''}`);
      return to;
    },
  });
}

/** Deletes a znode. If it has children, the user must type its name, because they are deleted too. */
export function openDeletion({path, stat}, done) {
  const hasChildren = stat.numChildren > 0;
  const extent = element('span', {}, `It has ${stat.numChildren.toLocaleString()} ${stat.numChildren === 1 ? 'child' : 'children'}.`);
  const ending = new AbortController();
  const {send, message} = openDialog({
    title: `Delete ${path}`,
    content: [
      ownerWarning(path, 'If the source has this znode, its next apply creates it again.', ending.signal).place,
      hasChildren
        ? element('p', {}, extent, ' Everything below it is deleted too. Only an operator can undo that, while the server keeps its past.')
        : element('p', {}, 'Only an operator can undo this, while the server keeps its past.'),
      hasChildren && field(`Type “${nameOf(path)}” to confirm`, element('input', {name: 'confirmation', autofocus: true, autocomplete: 'off', spellcheck: 'false'})),
    ],
    action: 'Delete',
    style: 'danger',
    ending,
    done,
    async submit(form, attempt) {
      if (hasChildren && form.elements.confirmation.value !== nameOf(path)) {
        throw new Failure('The name does not match the znode.');
      }
      await (hasChildren
        ? attempt.write('DELETE', znode(path, {recursive: true}))
        : attempt.write('DELETE', znode(path), {headers: {'If-Match': `"${stat.version}"`}}));
      notify(`Deleted ${path}`);
    },
  });
  if (hasChildren) {
    // A search for a slash finds no name, but counts the descendants.
    read(`search${encoded(path)}?name=/`, {signal: ending.signal}).then(({visited, next}) => {
      fill(extent, `It has ${next === null ? '' : 'at least '}${visited.toLocaleString()} ${visited === 1 ? 'descendant' : 'descendants'}.`);
      if (visited >= DELETED_MAX) {
        send.disabled = true;
        fill(message, 'That is too many for one transaction. Delete them with the shell’s deleteall.');
      }
    }, failure => fill(message, messageOf(failure)));
  }
}
