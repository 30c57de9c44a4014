import {button, element, fill} from './dom.js';
import {failToLoad} from './failure.js';
import {indentedJson} from './json.js';
import {LANGUAGES, languageOf} from './languages.js';

/** The check begins when the user has paused typing for so long. */
const REST_MS = 250;

/** Longer texts are shown without colours, which would take seconds. */
const COLOURED_MAX = 100_000;

/** Loads CodeMirror on first use. Its parts find it in a global variable. */
async function library() {
  await import('./codemirror.js').catch(failToLoad);
  await Promise.all([
    import('./codemirror-brackets.js'),
    import('./codemirror-json.js'),
    import('./codemirror-properties.js'),
    import('./codemirror-run.js'),
    import('./codemirror-xml.js'),
    import('./codemirror-yaml.js'),
  ]).catch(failToLoad);
  return window.CodeMirror;
}

/** Returns a text with the colours of a language. */
export async function coloured(text, language) {
  const mode = LANGUAGES[language]?.mode;
  if (!mode || text.length > COLOURED_MAX) {
    return text;
  }
  const parts = document.createDocumentFragment();
  (await library()).runMode(text, mode, (part, style) =>
    parts.append(style ? element('span', {class: style.replace(/\S+/g, 'cm-$&')}, part) : part), {tabSize: 4});
  return parts;
}

/** An editor with colours, which marks the first syntax error. Call `shown` once its `place` is in the page. */
export class CodeField {
  /**
   * @param path returns the path of the znode, whose ending may name the language
   * @param isText false for hexadecimal digits, which have no language
   */
  static async create(text, path, isText = true) {
    return new CodeField(await library(), text, path, isText);
  }

  constructor(CodeMirror, text, path, isText) {
    this.path = path;
    this.isChosen = !isText;
    this.verdict = element('span.syntax', {role: 'status'});
    this.language = element('select', {'aria-label': 'Language', onchange: () => { this.isChosen = true; this.check(); }},
      ...Object.keys(LANGUAGES).map(name => element('option', {}, name)));
    this.format = button('Format', () => this.editor.setValue(indentedJson(this.value) ?? this.value), {class: 'link', hidden: true});
    const frame = element('div.frame');
    this.place = element('div.code', {}, frame, isText && element('div.bar', {}, this.language, this.format, this.verdict));
    this.editor = CodeMirror(frame, {
      value: text,
      mode: null,
      theme: 'paddock',
      lineNumbers: true,
      lineWrapping: true,
      matchBrackets: true,
      screenReaderLabel: isText ? 'Data' : 'Data in hexadecimal',
      // Esc belongs to the dialog.
      extraKeys: {Tab: 'indentMore', 'Shift-Tab': false, Esc: false},
    });
    this.editor.on('changes', () => {
      clearTimeout(this.resting);
      this.resting = setTimeout(() => this.check(), REST_MS);
    });
    this.check();
  }

  get value() {
    return this.editor.getValue();
  }

  shown({hasFocus}) {
    this.editor.refresh();
    if (hasFocus) {
      this.editor.focus();
    }
  }

  /** Marks the first mistake, and returns a sentence about it, or undefined. */
  async check() {
    const text = this.value;
    if (!this.isChosen) {
      this.language.value = languageOf(this.path(), text);
      // A text that had a language keeps it while the user breaks its first line.
      this.isChosen = this.language.value !== 'Text' && this.editor.isClean();
    }
    const name = this.language.value;
    const {mode, mistake} = LANGUAGES[name];
    if (this.editor.getOption('mode') !== mode) {
      this.editor.setOption('mode', mode);
    }
    const isEmpty = text.trim() === '';
    const found = isEmpty ? undefined : await mistake(text);
    const place = found?.at !== undefined && this.editor.posFromIndex(Math.min(found.at, text.trimEnd().length - 1));
    this.mark(place);
    const reason = found && `${place ? `Line ${place.line + 1}: ` : ''}${found.message}`;
    this.format.hidden = name !== 'JSON' || isEmpty || Boolean(found);
    this.verdict.classList.toggle('error', Boolean(found));
    fill(this.verdict, reason ?? (mode && !isEmpty && `✓ Valid ${name}`));
    return found && `This is not valid ${name}. ${reason}`;
  }

  mark(place) {
    this.editor.getAllMarks().filter(mark => mark.className === 'mistake').forEach(mark => mark.clear());
    if (this.markedLine) {
      this.editor.removeLineClass(this.markedLine, 'background', 'mistaken');
    }
    this.markedLine = place && this.editor.addLineClass(place.line, 'background', 'mistaken');
    if (place) {
      this.editor.markText(place, {line: place.line}, {className: 'mistake'});
    }
  }
}
