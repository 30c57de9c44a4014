import {Failure} from './failure.js';

/** Control characters, and those that end a line in YAML 1.1 only. */
const ODD_CHARACTER = /[\0-\x08\v\f\x0e-\x1f\x7f-\x9f\u2028\u2029\ufffe\uffff]|^\ufeff/;

/** The shell rejects these traces of a word processor in a text without quotes. */
const FALSE_BLANK = /(?:^[ -]*|:)(?! )[\p{Z}\u200b\u2060\ufeff]|[\p{Z}\u200b\u2060\ufeff]$/u;
const TYPOGRAPHIC_QUOTE = /^[‘‚“”„]/;

/** Blanks, comments and an anchor before a value. */
const PREFIX = /(?:[ \t\r\n]+|#.*|&[\w-]+(?=[ \r\n]))*/y;
const CROWDED_DOCUMENT_START = /^---(?!(?: +(?:#.*)?)?$)/m;
const COLON = / *:/y;
const KEY_LENGTH_MAX = 1020;

/** Follows js-yaml's parser, and rejects every construct that the shell's parser rejects or reads differently. */
export class CommonYaml {
  /** The values that the parser has begun and not ended. */
  #open = [];
  /** The text has been searched for tabs up to here. */
  #checked = 0;
  #text;

  constructor(text) {
    this.#text = text;
    const odd = ODD_CHARACTER.exec(text);
    if (odd) {
      const code = odd[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
      this.#reject(odd.index, `the character U+${code}; write it as \\u${code} in double quotes`);
    }
    if (CROWDED_DOCUMENT_START.test(text)) {
      this.#reject(text.search(CROWDED_DOCUMENT_START), 'text after ---');
    }
  }

  /** Takes an event of the parser. */
  notice(event, state) {
    if (event === 'open') {
      const prefix = this.#match(PREFIX, state.position);
      const isExplicitKey = /\? *$/.test(this.#text.slice(Math.max(0, state.position - 2), state.position));
      this.#open.push({prefix, isExplicitKey, start: state.position + prefix.length});
      return;
    }
    const {prefix, isExplicitKey, start} = this.#open.pop();
    const written = this.#text.slice(start, state.position);
    const isImplicitKey = !isExplicitKey && this.#match(COLON, state.position) !== undefined;
    const isKey = isExplicitKey || isImplicitKey;
    if (/^[!&]/.test(written) || (isKey && /&[\w-]+ +$/.test(prefix))) {
      this.#reject(start, 'a tag or an unusual anchor');
    }
    if (isKey && (state.kind !== 'scalar' || (isExplicitKey && (written.startsWith('<<') || this.#isInFlow())))) {
      this.#reject(start, 'a key that is no ordinary name');
    }
    if (isImplicitKey && written.length > KEY_LENGTH_MAX) {
      this.#reject(start, 'a long key without “? ” before it');
    }
    if (written.startsWith('*') && this.#open.some(outer => outer.prefix.split(/\s/).includes(`&${written.slice(1).trim()}`))) {
      this.#reject(start, 'an alias of a value that contains it');
    }
    if (state.kind === 'sequence' && state.result.some(Array.isArray)) {
      this.#reject(start, 'a list in a list');
    }
    if (state.kind === 'scalar' && start >= this.#checked) {
      this.#scalar(start, written, state);
    }
  }

  /** Checks the rest after the last value. */
  end() {
    this.#between(this.#text.length);
  }

  #scalar(start, written, {position, result}) {
    this.#between(start);
    this.#checked = position;
    if (/^[|>]/.test(written)) {
      // js-yaml adds the line break by itself.
      if (position > this.#text.length && result.endsWith('\n')) {
        this.#reject(position, 'no line break after a text of several lines; add one');
      }
      if (/^[^#\n]*\t/.test(written)) {
        this.#reject(start, 'a tab; use spaces');
      }
    } else if (!/^["']/.test(written)) {
      const plain = written.replace(/[ \r\n]+$/, '');
      if (FALSE_BLANK.test(plain) || TYPOGRAPHIC_QUOTE.test(plain) || plain.includes('\t')) {
        this.#reject(start, 'a tab, an unusual space or a typographic quote; put the text in ordinary quotes');
      }
      if (/^:|\?/.test(plain) && this.#isInFlow()) {
        this.#reject(start, 'a ? or : that needs quotes');
      }
    }
  }

  #isInFlow() {
    return this.#open.some(({start}) => '{['.includes(this.#text[start]));
  }

  #between(end) {
    const tab = /^[^#\n]*\t/m.exec(this.#text.slice(this.#checked, end));
    if (tab) {
      this.#reject(this.#checked + tab.index, 'a tab; use spaces');
    }
  }

  #match(pattern, at) {
    pattern.lastIndex = Math.min(at, this.#text.length);
    return pattern.exec(this.#text)?.[0];
  }

  #reject(at, construct) {
    throw new Failure(`Line ${this.#text.slice(0, at).split('\n').length} has ${construct}.`);
  }
}
