import {changeRights, check, logIn, login, readOnce, rights, user} from './api.js';
import {field, notify, openDialog} from './dialog.js';
import {element} from './dom.js';
import {poll} from './polling.js';

const POLL_MS = 3000;
const SECRET_USER = 'operator-secret';
const LOGIN_PAGE = 'operator-secret.html';

/** The server knows no list of users, so it accepts every password. Only the rights show a wrong one. */
function describe() {
  if (rights().super) {
    return {role: 'Super user', meaning: 'You may do everything.'};
  }
  const meaning = `ACLs decide which znodes you may read and change. ${rights().operator
    ? 'You may also end sessions and save backups.' : 'Only operators may end sessions and save backups.'}`;
  return ['super', SECRET_USER].includes(user())
    ? {role: 'Not the super user', meaning: `The password is wrong or has expired, or the server has no super user. ${meaning}`, isMistake: true}
    : {role: rights().operator ? 'Operator' : 'No operator', meaning};
}

/** Returns the hint for a user who may not do what `action` describes. */
export function operatorsOnly(action) {
  return element('p.hint', {}, 'Only the super user and users in ', element('code', {}, 'paddock.operators'), ` may ${action}.`,
    ' If you run this server, open ', element('code', {}, LOGIN_PAGE), ' in its data directory.');
}

/** Makes the button in the header log in and out, and shows the rights of the user in `label`. */
export function connectLogin(button, label) {
  const show = () => {
    const {role, meaning, isMistake = false} = describe();
    button.textContent = user() ? `Log out ${isMistake ? '' : user()}`.trim() : 'Log in';
    Object.assign(label, {hidden: !user(), textContent: role, title: meaning});
    label.classList.toggle('mistake', isMistake);
    document.body.classList.toggle('guest', !user());
  };
  button.addEventListener('click', () => (user() ? logIn() : openLogin()));
  login.addEventListener('change', show);
  show();
  // Without an answer, the login stays as it is, and the header shows that the health is unknown.
  poll(confirmLogin, POLL_MS, new AbortController().signal, failure => failure.status === 401 && endLogin());
}

/** A restart of the server, a new password or other rules can end a login, or change its rights. */
async function confirmLogin() {
  if (!user()) {
    return;
  }
  const now = await readOnce('login');
  delete now.password;
  if (user() === SECRET_USER && rights().super && !now.super) {
    endLogin();
  } else if (JSON.stringify(now) !== JSON.stringify(rights()) && !document.querySelector('dialog')) {
    // The view begins anew with them, so a dialog ends first.
    changeRights(now);
  }
}

function endLogin() {
  logIn();
  notify('The server no longer accepts your login. Log in again.');
}

/** Logs in if the page in the server's data directory has put a password into the address, and removes it from there. */
export async function followLoginLink() {
  const [, password] = /^#login=(.*)$/.exec(location.hash) ?? [];
  if (password === undefined) {
    return;
  }
  history.replaceState(null, '', '#/');
  const {password: lasting, ...granted} = await check(SECRET_USER, password);
  if (lasting) {
    logIn(SECRET_USER, lasting, granted);
  }
  notify(lasting ? 'You are logged in as the super user.' : `This link has expired. Open ${LOGIN_PAGE} in the data directory again.`);
}

/** Asks for a user and a password. */
export function openLogin() {
  openDialog({
    title: 'Log in',
    content: [
      element('p', {}, 'Any user and password work where ACLs are open. The console forgets them when you close or reload this page.'),
      field('User', element('input', {name: 'user', autocomplete: 'username', required: true, autofocus: true, pattern: '[^:]+'})),
      field('Password', element('input', {name: 'password', type: 'password', autocomplete: 'current-password'})),
      element('p.hint', {}, 'To manage this server, open ', element('code', {}, LOGIN_PAGE),
        ' in its data directory. From another machine, log in as ', element('code', {}, SECRET_USER),
        ', with the password after the last colon in the file of that name. It changes every two minutes.'),
    ],
    action: 'Log in',
    async submit(form, {signal}) {
      const [name, password] = [form.elements.user.value, form.elements.password.value];
      // The password of operator-secret expires within minutes, so the server returns one that lasts.
      const {password: lasting = password, ...granted} = await check(name, password);
      signal.throwIfAborted();
      logIn(name, lasting, granted);
      const {role, meaning} = describe();
      notify(`${role}. ${meaning}`);
    },
  });
}
