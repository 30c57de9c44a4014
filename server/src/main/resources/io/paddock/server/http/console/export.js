import {field, openDialog, report} from './dialog.js';
import {element, saveFile} from './dom.js';
import {FILE_FORMATS, fileOf} from './export-file.js';
import {Failure} from './failure.js';
import {nameOf} from './paths.js';
import {readSubtree} from './subtree.js';
import {counted} from './units.js';

/** Saves a subtree, as of one zxid, as a file that the import and the shell's `apply` read. */
export function openExport(path) {
  openDialog({
    title: `Export ${path}`,
    content: [
      field('Format', element('select', {name: 'format'}, ...Object.keys(FILE_FORMATS).map(value => element('option', {value}, value.toUpperCase())))),
      element('label.check', {}, element('input', {type: 'checkbox', name: 'acls', checked: true}), 'With ACLs'),
      element('p.hint', {}, 'The file shows one moment, without ephemerals. The shell’s apply reads it. Import here takes up to 1,000 znodes and about 1 MB.'),
    ],
    action: 'Download',
    async submit(form, {signal}) {
      const {format, acls} = form.elements;
      const subtree = await readSubtree(path, signal);
      if (subtree.znodes.length === 0) {
        throw new Failure(`${path} does not exist any more.`);
      }
      const {text, count, warnings} = fileOf(subtree, {format: format.value, hasAcls: acls.checked});
      saveFile(`${nameOf(path) || 'root'}.${format.value}`, text);
      report(`Exported ${counted(count, 'znode')} as of zxid ${subtree.zxid}`, warnings);
    },
  });
}
