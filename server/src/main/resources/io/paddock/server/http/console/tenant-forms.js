import {address} from './api.js';
import {checkbox, field, notify, openDialog} from './dialog.js';
import {element} from './dom.js';
import {Failure} from './failure.js';

/**
 * @typedef {object} Tenant
 * @property {string} name
 * @property {string} login
 * @property {string} root
 * @property {number} nodes
 * @property {number | null} nodesMax
 * @property {number} bytes
 * @property {number | null} bytesMax
 * @property {number | null} rate
 * @property {boolean} rotating
 */

/**
 * @typedef {object} Details
 * @property {Tenant} tenant
 * @property {{path: string, permissions: string, line: number | null}[]} rules
 * @property {number} connections
 * @property {number} oldConnections
 * @property {{session: string, address: string}[]} oldClients
 * @property {number[]} silentServers
 */

const LIMITS = {nodesMax: 'Znodes', bytesMax: 'Bytes of data', rate: 'Requests per second'};
const LOGINS = {'': 'A generated password', subject: 'A certificate', sasl: 'A SASL user'};
const TEXT = {autocomplete: 'off', spellcheck: 'false'};

/** @param {string} name */
const addressOf = name => `tenants/${encodeURIComponent(name)}`;

/**
 * Returns the fields for limits and grants. Only those that the user has changed are sent, so that the form undoes no change
 * of another operator, and a new tenant gets the server's defaults.
 *
 * @param {Tenant} [tenant]
 */
function limitFields(tenant) {
  const limits = Object.entries(LIMITS).map(([name, label]) => {
    const value = String(/** @type {any} */ (tenant)?.[name] ?? (tenant ? 'none' : ''));
    return {name, label, value, input: element('input', {name, value, pattern: '\\d{1,15}|none', required: Boolean(tenant), placeholder: 'Default', ...TEXT})};
  });
  const grant = element('input', {name: 'grant', placeholder: '/config/shared:r', ...TEXT});
  const changed = () => limits.filter(({input, value}) => input.value !== value);
  return {
    content: [
      element('div.filters', {}, limits.map(({label, input}) => field(label, input))),
      element('p.hint', {}, 'Each limit is a number, or “none”.'),
      field('A further grant', grant, 'PATH:PERMISSIONS, or PATH:none to withdraw one.'),
    ],
    hasDraft: () => changed().length > 0 || grant.value !== '',
    read: () => ({
      ...Object.fromEntries(changed().map(({name, input}) => [name, input.value === 'none' ? null : Number(input.value)])),
      ...(grant.value.trim() === '' ? {} : {grants: [grant.value.trim()]}),
    }),
  };
}

/** @param {{name: string, password?: string}} reply */
function showPassword({name, password}) {
  if (password) {
    openDialog({
      title: `The password of ${name}`,
      content: [element('pre.data.password', {}, password), element('p.warning', {}, 'Copy it now. The server keeps only its hash.')],
      action: 'Close',
    });
  }
}

/** @param {(name: string) => void} done */
export function openAddition(done) {
  const name = element('input', {name: 'tenant', required: true, autofocus: true, ...TEXT});
  const root = element('input', {name: 'root', placeholder: '/NAME', ...TEXT});
  const identity = element('input', {name: 'identity', ...TEXT});
  const identityField = Object.assign(field('Subject of the certificate, or name of the SASL user', identity), {hidden: true});
  const kind = element('select', {
    name: 'login',
    onchange() {
      identity.required = kind.value !== '';
      identityField.hidden = !identity.required;
    },
  }, Object.entries(LOGINS).map(([value, text]) => element('option', {value}, text)));
  const limits = limitFields();
  openDialog({
    title: 'Add a tenant',
    content: [field('Name', name), field('Root', root), field('Logs in with', kind), identityField, ...limits.content],
    action: 'Add',
    hasDraft: limits.hasDraft,
    done,
    async submit(form, attempt) {
      const json = {root: root.value || undefined, ...(kind.value && {[kind.value]: identity.value.trim()}), ...limits.read()};
      const reply = await attempt.write('POST', addressOf(name.value.trim()), {json});
      notify(`Added the tenant ${reply.name}`);
      showPassword(reply);
      return reply.name;
    },
  });
}

/**
 * @param {Tenant} tenant
 * @param {() => void} done
 */
export function openChange(tenant, done) {
  const limits = limitFields(tenant);
  openDialog({
    title: `Change ${tenant.name}`,
    content: limits.content,
    action: 'Save',
    hasDraft: limits.hasDraft,
    done,
    async submit(form, attempt) {
      if (!limits.hasDraft()) {
        throw new Failure('You have not changed anything.');
      }
      await attempt.write('PUT', addressOf(tenant.name), {json: limits.read()});
      notify(`Saved the tenant ${tenant.name}`);
    },
  });
}

/**
 * @param {Tenant} tenant
 * @param {() => void} done
 */
export function openRotation({name}, done) {
  const now = element('input', {type: 'checkbox', name: 'now'});
  openDialog({
    title: `New password for ${name}`,
    content: [element('p', {}, 'The old password stays valid until you end it, so its clients can move one by one.'), checkbox(now, 'It has leaked: end it at once')],
    action: 'Generate',
    done,
    async submit(form, attempt) {
      showPassword(await attempt.write('POST', `rotations/${encodeURIComponent(name)}`, {json: {now: now.checked}}));
    },
  });
}

/**
 * @param {Tenant} tenant
 * @param {() => void} done
 */
export function openFinish({name}, done) {
  const now = element('input', {type: 'checkbox', name: 'now'});
  openDialog({
    title: `End the old password of ${name}`,
    content: checkbox(now, 'Even if clients still use it'),
    action: 'End it',
    style: 'danger',
    done,
    async submit(form, attempt) {
      await attempt.write('DELETE', address(`rotations/${encodeURIComponent(name)}`, {now: now.checked}));
      notify(`Ended the old password of ${name}`);
    },
  });
}

/**
 * @param {Tenant} tenant
 * @param {() => void} done
 */
export function openRemoval({name, root}, done) {
  const deletes = element('input', {type: 'checkbox', name: 'deleteData'});
  const confirmation = element('input', {name: 'confirmation', autofocus: true, ...TEXT});
  openDialog({
    title: `Remove ${name}`,
    content: [
      element('p', {}, 'This ends its login, its grants and its sessions.'),
      checkbox(deletes, `Also delete ${root} and everything below it`),
      field(`Type “${name}” to confirm`, confirmation),
    ],
    action: 'Remove',
    style: 'danger',
    done,
    async submit(form, attempt) {
      if (confirmation.value !== name) {
        throw new Failure('The name does not match the tenant.');
      }
      await attempt.write('DELETE', address(addressOf(name), {deleteData: deletes.checked}), {isSlow: true});
      notify(`Removed the tenant ${name}`);
    },
  });
}
