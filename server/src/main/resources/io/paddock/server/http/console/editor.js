import {read, znode} from './api.js';
import {bytesOf, fromHexDigits, hexDigits} from './bytes.js';
import {CodeField} from './code.js';
import {consent, notify, openDialog} from './dialog.js';
import {dataChanges} from './diff.js';
import {element, fill} from './dom.js';
import {Failure} from './failure.js';
import {ownerWarning} from './owner-warning.js';

/** A text field knows only one kind of line end, so texts with several kinds are edited in hexadecimal. */
function lineEnd(text) {
  if (!text.includes('\r')) {
    return '\n';
  }
  return /\r(?!\n)|(?<!\r)\n/.test(text) ? undefined : '\r\n';
}

/** Returns how to show data in a text field, and how to get it back. */
function codecOf(loaded, draft) {
  const end = [loaded, draft].every(({encoding}) => encoding === 'text') ? lineEnd(draft.data ?? '') : undefined;
  if (end === undefined) {
    return {isText: false, decode: data => hexDigits(bytesOf(data)), encode: fromHexDigits};
  }
  return {
    isText: true,
    decode: data => (data.data ?? '').replaceAll(end, '\n'),
    encode: text => new TextEncoder().encode(text.replaceAll('\n', end)),
  };
}

/**
 * Lets the user edit the data of a znode, and shows the changes before they are saved.
 *
 * @param loaded the znode as the user has seen it
 * @param saved runs after saving
 * @param draft the data to begin with, if that is not the current one
 */
export async function openEditor(loaded, saved, draft = loaded) {
  const codec = codecOf(loaded, draft);
  let base = loaded;
  /** The data that the review shows, and the znode that it compares them with. Save sends nothing else. */
  let reviewed;
  const text = await CodeField.create(codec.decode(draft), () => loaded.path, codec.isText);
  const nullBox = element('input', {type: 'checkbox', name: 'isNull', checked: draft.data === null});
  const nullChoice = element('label.check', {hidden: text.value !== ''}, nullBox, 'No data (null) instead of empty data');
  const isNull = () => text.value === '' && nullBox.checked;
  const isUnchanged = () => text.value === codec.decode(base) && isNull() === (base.data === null);
  const fields = element('div.content', {}, text.place, nullChoice);
  text.editor.on('changes', () => { nullChoice.hidden = text.value !== ''; });
  const review = element('div.review', {hidden: true});
  const ending = new AbortController();
  const owner = ownerWarning(loaded.path, 'If the source has this znode, its next apply overwrites your change.', ending.signal);
  const {send, back, message} = openDialog({
    title: `Edit ${loaded.path}`,
    content: [owner.place, fields, review],
    action: 'Review changes',
    submit: (form, attempt) => (reviewed ? save(reviewed, attempt) : show(attempt.signal)),
    done: saved,
    back: {text: 'Back to the text', go: edit},
    hasDraft: () => !isUnchanged(),
    ending,
    style: 'wide',
  });
  text.shown({hasFocus: true});

  function turn(next) {
    reviewed = next;
    fields.hidden = Boolean(reviewed);
    review.hidden = back.hidden = !reviewed;
    send.textContent = reviewed ? 'Save' : 'Review changes';
  }

  function edit() {
    fill(message);
    fill(review);
    turn(undefined);
    text.shown({hasFocus: true});
  }

  async function show(signal) {
    await owner.checked;
    const mistake = await text.check();
    signal.throwIfAborted();
    const body = codec.encode(text.value);
    if (isUnchanged()) {
      throw new Failure('You have not changed anything.');
    }
    fill(review,
      base !== loaded && element('div.warning', {role: 'alert'},
        element('p', {}, 'Nothing was saved, because another client has changed this znode meanwhile. These are your changes to its current data.'),
        consent('Replace the other client’s change')),
      mistake && element('p.warning', {}, mistake),
      dataChanges({data: base.data && codec.decode(base)}, {data: isNull() ? null : text.value}));
    turn({body, parameters: isNull() ? {nullData: true} : {}, stat: base.stat});
    review.querySelector('.diff')?.focus();
    return false;
  }

  async function save({body, parameters, stat}, {signal, write}) {
    const now = await read(znode(loaded.path, {encoding: 'none'}), {signal});
    if (now.stat.mzxid !== stat.mzxid || now.stat.czxid !== stat.czxid) {
      return refuse(signal);
    }
    try {
      await write('PUT', znode(loaded.path, parameters), {body, headers: {'If-Match': `"${stat.version}"`}});
    } catch (failure) {
      if (failure.status !== 412 || signal.aborted) {
        throw failure;
      }
      return refuse(signal);
    }
    notify(`Saved ${loaded.path}`);
    return true;
  }

  /** Another client has changed the znode. The user decides again, now with the difference to the new data. */
  async function refuse(signal) {
    base = await read(znode(loaded.path), {signal});
    if (isUnchanged()) {
      throw new Failure('The znode has this data already.');
    }
    return show(signal);
  }
}
