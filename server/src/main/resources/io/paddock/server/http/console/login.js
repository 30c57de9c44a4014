import {check, logIn, login, rights, user} from './api.js';
import {field, notify, openDialog} from './dialog.js';
import {element} from './dom.js';

/** The server knows no list of users, so it accepts every password. Only the rights show a wrong one. */
function describe() {
  if (rights().super) {
    return {role: 'Super user', meaning: 'You may do everything.'};
  }
  const meaning = `ACLs decide which znodes you may read and change. ${rights().operator
    ? 'You may also end sessions and save backups.' : 'Only operators may end sessions and save backups.'}`;
  return ['super', 'operator-secret'].includes(user())
    ? {role: 'Not the super user', meaning: `The password is wrong or has expired, or the server has no super user. ${meaning}`, isMistake: true}
    : {role: rights().operator ? 'Operator' : 'No operator', meaning};
}

/** Returns the hint for a user who may not do what `action` describes. */
export function operatorsOnly(action) {
  return element('p.hint', {}, 'Only the super user and users in ', element('code', {}, 'paddock.operators'), ` may ${action}.`);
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
}

/** Asks for a user and a password. */
export function openLogin() {
  openDialog({
    title: 'Log in',
    content: [
      element('p', {}, 'Any user and password work where ACLs are open. The console forgets them when you close or reload this page.'),
      field('User', element('input', {name: 'user', autocomplete: 'username', required: true, autofocus: true, pattern: '[^:]+'})),
      field('Password', element('input', {name: 'password', type: 'password', autocomplete: 'current-password'})),
      element('p.hint', {}, 'To manage this server, log in as ', element('code', {}, 'operator-secret'),
        '. The password is at the end of the file with that name in its data directory, after the last colon. It changes every two minutes.'),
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
