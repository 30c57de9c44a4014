import {PERMISSIONS} from './acl.js';
import {dryRun, sentence, user} from './api.js';
import {field, openDialog, report} from './dialog.js';
import {button, element, fill} from './dom.js';
import {Failure} from './failure.js';
import {ownerWarning} from './owner-warning.js';
import {encoded} from './paths.js';
import {counted} from './units.js';

const SCHEMES = {
  world: {title: 'Anyone', id: 'anyone'},
  auth: {title: 'Me', id: ''},
  digest: {title: 'User', example: 'name'},
  ip: {title: 'Address', example: '10.0.0.0/24'},
  sasl: {title: 'SASL user', example: 'name'},
  x509: {title: 'Certificate', example: 'CN=app,O=Example'},
};
const EXTENTS = {'': 'Choose: children do not inherit an ACL', 'subtree-acls': 'This znode and everything below it', acls: 'Only this znode'};
const LABELS = {r: 'Read', w: 'Write', c: 'Create', d: 'Delete', a: 'Admin'};

/**
 * Lets the user change an ACL. The server first computes what the new one would leave to the user, who must confirm a loss.
 *
 * @param loaded the reply of GET /v1/acls
 * @param hasChildren whether the user must choose between the znode and its subtree
 */
export function openAclForm({path, acl, version, granted}, hasChildren, saved) {
  const rows = new Map();
  const list = element('div.entries');
  const warning = element('div.lockout');
  const changed = () => fill(warning);
  const add = entry => {
    const row = entryRow(entry, () => {
      rows.delete(row.place);
      row.place.remove();
      changed();
    });
    rows.set(row.place, row.read);
    list.append(row.place);
    changed();
  };
  const extent = element('select', {name: 'extent', required: true, oninput: changed},
    Object.entries(EXTENTS).map(([value, text]) => element('option', {value}, text)));
  acl.forEach(add);
  list.addEventListener('input', changed);
  const ending = new AbortController();
  const entries = () => [...rows.values()].map(read => read());
  const initial = JSON.stringify(entries());
  /** The entries that the shown warning is about. The user can change the form while the server checks them. */
  let warned;
  openDialog({
    title: `Access to ${path}`,
    content: [
      ownerWarning(path, 'If the source sets this ACL, its next apply overwrites your change.', ending.signal).place,
      list,
      element('div.bar', {},
        button('Add an entry', () => add({scheme: 'digest', id: '', permissions: 'r'})),
        element('span.hint', {}, 'Create and Delete concern the children.')),
      hasChildren && field('Applies to', extent, 'A client that creates a znode later chooses its ACL. To confine applications for good, make them tenants.'),
      warning,
    ],
    action: 'Save',
    style: 'wide',
    hasDraft: () => JSON.stringify(entries()) !== initial,
    ending,
    done: saved,
    async submit(form, attempt) {
      if (rows.size === 0) {
        throw new Failure('An ACL needs at least one entry.');
      }
      const address = `${hasChildren ? extent.value : 'acls'}${encoded(path)}`;
      const json = {acl: entries(), version};
      const isSlow = address.startsWith('subtree');
      const isMeant = form.elements.isMeant?.checked && warned === address + JSON.stringify(json);
      const after = await dryRun('PUT', address, {json, isSlow, signal: attempt.signal}).catch(explainConflict);
      const lost = Object.keys(PERMISSIONS).filter(letter => granted.includes(letter) && !after.granted.includes(letter));
      if ((lost.length > 0 || isSlow) && !isMeant) {
        warned = address + JSON.stringify(json);
        fill(warning, consequences(lost, after));
        return false;
      }
      const {znodes, complete = true} = await attempt.write('PUT', address, {json, isSlow}).catch(explainConflict);
      report(`Saved the ACL of ${znodes ? `${counted(znodes, 'znode')} in ` : ''}${path}`,
        complete ? [] : ['Clients keep creating znodes with other ACLs here. Change those clients, and save again.']);
      return true;
    },
  });
}

function explainConflict(failure) {
  throw failure.status === 412 ? new Failure('Another client has changed this ACL meanwhile. Cancel, and begin again.') : failure;
}

/** @param after the reply of the dry run, which counts the znodes of a subtree */
function consequences(lost, {acl, znodes, changed, warnings = []}) {
  const others = acl.some(({permissions}) => permissions.includes('a')) ? 'another entry with Admin, or the super user' : 'the super user';
  return element('div.warning', {role: 'alert'},
    znodes && element('p', {}, `This changes ${changed.toLocaleString()} of ${counted(znodes, 'znode')}. `, warnings.map(sentence).join(' ')),
    lost.length > 0 && element('p', {},
      lost.includes('a') && element('strong', {}, `This locks you out. Only ${others} can undo it. `),
      `As ${user()}, you could no longer: ${lost.map(letter => PERMISSIONS[letter]).join(', ')}.`),
    element('label.check', {}, element('input', {type: 'checkbox', name: 'isMeant'}), 'I mean it'));
}

/** Returns the fields of an entry in `place`, and a function that returns their values. */
function entryRow(entry, remove) {
  const known = entry.scheme === 'digest' ? entry.id.replace(/:[^]*/, '') : entry.id;
  const schemes = {[entry.scheme]: {title: entry.scheme}, ...SCHEMES};
  const scheme = element('select', {'aria-label': 'Who', oninput: () => adapt()},
    ...Object.entries(schemes).map(([value, {title}]) => element('option', {value, selected: value === entry.scheme}, title)));
  const id = element('input', {name: 'identity', 'aria-label': 'Name', value: entry.scheme === 'world' ? '' : known, autocomplete: 'off', spellcheck: 'false', oninput: () => adapt()});
  const password = element('input', {name: 'password', type: 'password', 'aria-label': 'Password', autocomplete: 'new-password'});
  const boxes = Object.keys(LABELS).map(letter => element('input', {type: 'checkbox', value: letter, checked: entry.permissions.includes(letter)}));
  const keepsHash = () => entry.scheme === 'digest' && known !== '' && id.value === known;
  const adapt = () => {
    const {id: fixed, example = ''} = schemes[scheme.value];
    Object.assign(id, {hidden: fixed !== undefined, required: fixed === undefined, placeholder: example});
    const isUser = scheme.value === 'digest';
    Object.assign(password, {hidden: !isUser, required: isUser && !keepsHash(), placeholder: keepsHash() ? 'same password' : 'password'});
  };
  adapt();
  return {
    place: element('div.entry', {},
      element('div.who', {}, scheme, id, password),
      element('div.may', {}, ...boxes.map(box => element('label.check', {title: PERMISSIONS[box.value]}, box, LABELS[box.value]))),
      button('Remove', remove, {class: 'link danger'})),
    read() {
      const common = {scheme: scheme.value, permissions: boxes.filter(box => box.checked).map(box => box.value).join('')};
      if (scheme.value !== 'digest') {
        return {...common, id: schemes[scheme.value].id ?? id.value.trim()};
      }
      return password.value === '' ? {...common, id: entry.id} : {...common, id: id.value.trim(), password: password.value};
    },
  };
}
