/**
 * Reads and prints JSON without changing numbers, because JavaScript would round long ones. A value is a text with its
 * source (`{kind: 'string' | 'other', text}`), a list (`{kind: 'list', items}`) or an object (`{kind: 'object', fields}`).
 */

const TOKEN = /[ \t\r\n]*([{}[\],:]|"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)[ \t\r\n]*/y;
const DEPTH_MAX = 200;
/** YAML reads such texts as something else, so they need quotes. */
const AMBIGUOUS = /^(?:$|[\s\-?:,[\]{}#&*!|<>'"%@`=~.+\d]|(?:true|false|yes|no|on|off|y|n|null)$)|[:\s#]\s|[:\s]$|(?! )[\p{C}\p{Z}‘‚“”„]| #/iu;
/** JSON allows these characters in a string, but YAML only as escapes. */
const UNPRINTABLE = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;
/** YAML limits the length of a key, unless it stands on a line of its own. */
const KEY_LENGTH_MAX = 1000;

/** Returns the value, or undefined if the text is not JSON. */
export function parseJson(text) {
  return scan(text).value;
}

/** Returns the first mistake in a text as `{at, message}`, or undefined if it is JSON. */
export function jsonMistake(text) {
  const {value, tokens: {begin, last, next}} = scan(text);
  if (value) {
    return undefined;
  }
  const at = text.length - text.slice(begin).trimStart().length;
  if (at === text.length) {
    return {at: text.trimEnd().length - 1, message: 'The text ends before the JSON value does.'};
  }
  if (next === undefined) {
    const causes = {'/': 'JSON has no comments.', '#': 'JSON has no comments.', '"': 'This string has no end, or an invalid escape.'};
    return {at, message: causes[text[at]] ?? 'Names and strings need double quotes.'};
  }
  if (last === ',' && /[}\]]/.test(next[0])) {
    return {at: text.lastIndexOf(',', at), message: `JSON allows no comma before ${next}.`};
  }
  return {at, message: /^[{[,:]$/.test(last ?? ',') || /^[}\],:]$/.test(next) ? `Unexpected ${next.slice(0, 20)}.` : 'A comma or colon is missing before this.'};
}

function scan(text) {
  const tokens = {text, at: 0, next: undefined};
  advance(tokens);
  const value = readValue(tokens, 0);
  return {value: tokens.next === undefined && tokens.at === text.length ? value : undefined, tokens};
}

function advance(tokens) {
  tokens.last = tokens.next;
  tokens.begin = tokens.at;
  TOKEN.lastIndex = tokens.at;
  const match = TOKEN.exec(tokens.text);
  tokens.next = match?.[1];
  tokens.at = match ? TOKEN.lastIndex : tokens.at;
}

function take(tokens, expected) {
  const isNext = tokens.next === expected;
  if (isNext) {
    advance(tokens);
  }
  return isNext;
}

function readValue(tokens, depth) {
  const token = tokens.next;
  if (token === undefined || depth > DEPTH_MAX || /^[}\],:]$/.test(token)) {
    return undefined;
  }
  advance(tokens);
  if (token === '[') {
    const items = readItems(tokens, ']', () => readValue(tokens, depth + 1));
    return items && {kind: 'list', items};
  }
  if (token === '{') {
    const fields = readItems(tokens, '}', () => readField(tokens, depth + 1));
    return fields && {kind: 'object', fields};
  }
  return {kind: token.startsWith('"') ? 'string' : 'other', text: token};
}

function readField(tokens, depth) {
  const name = tokens.next;
  if (!name?.startsWith('"')) {
    return undefined;
  }
  advance(tokens);
  const value = take(tokens, ':') ? readValue(tokens, depth) : undefined;
  return value && {name, value};
}

function readItems(tokens, end, readItem) {
  const items = [];
  if (take(tokens, end)) {
    return items;
  }
  do {
    const item = readItem();
    if (!item) {
      return undefined;
    }
    items.push(item);
  } while (take(tokens, ','));
  return take(tokens, end) ? items : undefined;
}

/** Returns the value with one field or item on each line. */
export function printJson(value, indent = '') {
  const deeper = `${indent}  `;
  const block = (begin, lines, end) =>
    lines.length === 0 ? begin + end : `${begin}\n${deeper}${lines.join(`,\n${deeper}`)}\n${indent}${end}`;
  switch (value.kind) {
    case 'list':
      return block('[', value.items.map(item => printJson(item, deeper)), ']');
    case 'object':
      return block('{', value.fields.map(field => `${field.name}: ${printJson(field.value, deeper)}`), '}');
    default:
      return value.text;
  }
}

/** Returns the value as YAML. */
export function printYaml(value, indent = '') {
  if (value.kind === 'list' && value.items.length > 0) {
    return value.items.map(item => `${indent}- ${nested(item, `${indent}  `, true)}`).join('\n');
  }
  if (value.kind === 'object' && value.fields.length > 0) {
    return value.fields.map(({name, value: inner}) => `${indent}${key(name, indent)}: ${nested(inner, indent, false)}`)
      .map(line => line.replace(/: \n/, ':\n'))
      .join('\n');
  }
  return indent + leaf(value);
}

/** Returns a value behind a dash or a name: a block begins there, or on the next line. */
function nested(value, indent, isInList) {
  const isBlock = value.kind === 'list' ? value.items.length > 0 : value.kind === 'object' && value.fields.length > 0;
  if (!isBlock) {
    return lines(value, isInList ? indent : `${indent}  `) ?? leaf(value);
  }
  return isInList ? printYaml(value, indent).slice(indent.length) : `\n${printYaml(value, `${indent}  `)}`;
}

/** Returns a text of several ordinary lines as a literal block, and undefined for any other value. */
function lines(value, indent) {
  const text = value.kind === 'string' ? JSON.parse(value.text) : '';
  if (!/^\S[^]*\n[^]*\S\n?$/.test(text) || /[^\n -~]| \n/.test(text)) {
    return undefined;
  }
  return [text.endsWith('\n') ? '|' : '|-', ...text.trimEnd().split('\n').map(line => line && indent + line)].join('\n');
}

function leaf(value) {
  switch (value.kind) {
    case 'list':
      return '[]';
    case 'object':
      return '{}';
    case 'string':
      return scalar(value.text);
    default:
      return value.text;
  }
}

function key(json, indent) {
  const text = scalar(json);
  return text.length > KEY_LENGTH_MAX ? `? ${text}\n${indent}` : text;
}

function scalar(json) {
  const text = JSON.parse(json);
  return AMBIGUOUS.test(text) ? json.replace(UNPRINTABLE, found => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`) : text;
}
