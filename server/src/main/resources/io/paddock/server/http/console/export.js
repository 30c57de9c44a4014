import {address, ask, sentence} from './api.js';
import {checkbox, field, openDialog, report} from './dialog.js';
import {element, saveFile} from './dom.js';
import {encoded, nameOf} from './paths.js';
import {counted} from './units.js';

/** Saves a subtree, as of one zxid, as a file that the import and the shell's `apply` read. */
export function openExport(path) {
  const format = element('select', {name: 'format'}, ['yaml', 'json'].map(value => element('option', {value}, value.toUpperCase())));
  const open = element('input', {type: 'checkbox', name: 'open'});
  const portable = element('input', {type: 'checkbox', name: 'portable'});
  openDialog({
    title: `Export ${path}`,
    content: [
      field('Format', format),
      checkbox(open, 'Give every znode an open ACL'),
      checkbox(portable, 'Leave out the path, so that the shell applies the file anywhere'),
      element('p.hint', {}, 'The file shows one moment, without ephemerals. The server checks that it can import the file again.'),
    ],
    action: 'Download',
    async submit(form, {signal}) {
      const parameters = {format: format.value, open: open.checked, portable: portable.checked};
      const {text, count, warnings} = await ask('GET', address(`exports${encoded(path)}`, parameters), {signal, isSlow: true});
      saveFile(`${nameOf(path) || 'root'}.${parameters.format}`, text);
      report(`Exported ${counted(count, 'znode')}`, warnings.map(sentence));
    },
  });
}
