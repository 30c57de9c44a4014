import {download, loginEnd, read, rights, user, write} from './api.js';
import {size} from './bytes.js';
import {notify, report} from './dialog.js';
import {button, element, fill, saveFile, titles} from './dom.js';
import {messageOf} from './failure.js';
import {openLogin, operatorsOnly} from './login.js';
import {poll} from './polling.js';
import {dateTime} from './units.js';

const POLL_MS = 5000;

/** Returns a section with the backups of each server, and buttons that save and download one. */
export function backupsSection(signal) {
  const place = element('section.backups');
  const writer = loginEnd();
  let isDownloading = false;
  const fail = (title, failure) => !writer.aborted && report(title, [messageOf(failure)]);
  const show = found => {
    const save = async () => {
      try {
        show(await write('POST', 'backups'));
        notify('Saving a backup');
      } catch (failure) {
        fail('The server has not confirmed the backup', failure);
      }
    };
    const fetchOne = async () => {
      isDownloading = true;
      show(found);
      try {
        const {name, data} = await download('backups/current');
        saveFile(name, data);
        notify(`Downloaded ${name}, ${size(data.size)}`);
      } catch (failure) {
        fail('The download has failed', failure);
      }
      isDownloading = false;
      show(found);
    };
    const all = [{...found, answers: true, failure: null}, ...found.others].sort((one, other) => one.server - other.server);
    fill(place,
      element('h2', {}, 'Backups'),
      element('p.hint', {}, 'In the shell, ', element('code', {}, 'snapshot restore FILE'), ' restores one.'),
      found.failure && element('p.error', {role: 'alert'}, `The last backup failed: ${found.failure}`),
      obstacle() ?? element('div.actions', {},
        button(found.saving ? 'Saving…' : 'Save a backup', save, {disabled: found.saving, title: `On server ${found.server}`}),
        button(isDownloading ? 'Downloading…' : 'Download a backup', fetchOne, {disabled: isDownloading, title: 'Of the current tree'})),
      ...all.map(files));
  };
  const load = async () => show(await read('backups', {signal}));
  const showFailure = failure => fill(place, element('p.error', {role: 'alert'}, messageOf(failure)));
  poll(load, POLL_MS, signal, showFailure);
  return place;
}

/** Returns why the user cannot save a backup, or nothing. */
function obstacle() {
  if (!user()) {
    return button('Log in to save or download a backup', openLogin, {class: 'link'});
  }
  if (!rights().snapshotEnabled) {
    return element('p.hint', {}, element('code', {}, 'admin.snapshot.enabled'), ' is false, so this server saves no backup on request.');
  }
  return rights().operator ? undefined : operatorsOnly('save a backup');
}

/** Returns the files of a server. */
function files({server, answers, folder, failure, backups}) {
  if (!answers || backups.length === 0) {
    const reason = failure ? `: ${failure}` : '.';
    return element('p.hint', {}, answers ? `Server ${server} has no backups${reason}` : `Server ${server} does not answer.`);
  }
  return element('table', {},
    element('caption', {}, `Server ${server}, in ${folder}`),
    titles('Time', 'Size', 'File'),
    element('tbody', {}, ...backups.map(({name, time, bytes}) => element('tr', {},
      element('td', {}, dateTime(time)),
      element('td', {}, size(bytes)),
      element('td', {}, name)))));
}
