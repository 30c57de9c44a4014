import {size} from './bytes.js';
import {CodeField} from './code.js';
import {checkbox, field} from './dialog.js';
import {element, fill} from './dom.js';
import {Failure} from './failure.js';
import {jsonMistake} from './json.js';
import {openPlanDialog} from './plan-dialog.js';

/** No server reads more. */
const FILE_BYTES_MAX = 8 << 20;

/** Makes a subtree equal to a file or a pasted text. `done` gets the root, which the file or the user names. */
export async function openImport(done) {
  const root = element('input', {name: 'root', placeholder: 'As the file says', pattern: '/|(/[^\\/]+)+', autocomplete: 'off', spellcheck: 'false'});
  const file = element('input', {type: 'file', accept: '.json,.yaml,.yml', onchange: showEditor});
  const prunes = element('input', {type: 'checkbox', name: 'prunes'});
  const text = await CodeField.create('', () => '');
  const {message} = openPlanDialog({
    title: 'Import',
    fields: element('div.content', {},
      element('div.pair', {},
        field('A JSON or YAML file, or paste it below', file),
        field('Path of the file’s top znode', root, 'Leave it empty to put an export back where it came from.')),
      text.place,
      checkbox(prunes, 'Delete the znodes that the file lacks')),
    request,
    done,
    hasDraft: () => text.value !== '',
    shown: () => text.shown({hasFocus: true}),
  });

  /** A file goes to the server as it is, because the editor would change its line ends. */
  function showEditor() {
    fill(message);
    text.place.hidden = file.files.length > 0;
  }

  async function request() {
    const [chosen] = file.files;
    if (chosen && (chosen.size > FILE_BYTES_MAX || !/\.(?:json|ya?ml)$/i.test(chosen.name))) {
      throw new Failure(`${chosen.name} is not a JSON or YAML file of at most ${size(FILE_BYTES_MAX)}. The shell’s apply reads more.`);
    }
    const isJson = chosen ? /\.json$/i.test(chosen.name) : !jsonMistake(text.value);
    return {
      path: 'plans',
      parameters: {root: root.value, format: isJson ? 'json' : 'yaml', prune: prunes.checked},
      body: chosen ? await chosen.arrayBuffer().catch(() => unreadable(chosen)) : new TextEncoder().encode(text.value),
    };
  }
}

function unreadable(file) {
  throw new Failure(`${file.name} cannot be read, or has changed. Choose it again.`);
}
