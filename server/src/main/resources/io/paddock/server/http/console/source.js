/** Reads the files of the shell's `apply`. A file means the same as there, or it is rejected. */

import {OPEN, parseAcl} from './acl.js';
import {Failure} from './failure.js';
import {jsonMistake, parseJson} from './json.js';
import {childOf, comparePaths, isName} from './paths.js';
import {parseYamlTexts} from './yaml.js';

/** YAML stays valid when it is cut off, so these comments enclose an export. */
export const FIRST_LINE = '# paddock export';
export const LAST_LINE = '# end of export';

const DIRECTIVES = ['$data', '$base64', '$acl', '$subtreeAcl', '$container', '$ttl', '$sequence'];
const TTL_MS_MAX = 2 ** 40 - 1;
const SEQUENCE_MAX = 2 ** 31 - 1;

/**
 * A znode in a file, with the fields of the HTTP API. An existing znode keeps the properties that are undefined.
 *
 * @typedef {object} Wanted
 * @property {string} path
 * @property {string | null} [data]
 * @property {string} [encoding]
 * @property {{scheme: string, id: string, permissions: string}[]} [acl]
 * @property {string} [kind]
 * @property {number} [ttl]
 * @property {number} [nextSequence]
 * @property {boolean} hasSubtreeAcl
 */

/**
 * @param fileName empty for a pasted text
 * @returns {Promise<Wanted[]>} the znodes of a source, parents first
 */
export async function znodesIn(text, root, fileName = '') {
  const source = await parse(text, fileName);
  if (source.kind !== 'object') {
    throw new Failure('The text must map the names of znodes to their data or their children.');
  }
  const top = new Mapping(root, source);
  const isExact = top.flag('$exact');
  top.values.delete('$exact');
  return subtree(top, isExact ? parseAcl(OPEN) : undefined)
    .map(znode => (isExact ? {data: null, ...znode} : znode))
    .sort((one, other) => comparePaths(one.path, other.path));
}

async function parse(text, fileName) {
  const lines = text.split(/\r\n?|\n/);
  if (lines[0] === FIRST_LINE && !lines.includes(LAST_LINE)) {
    throw new Failure(`The export is incomplete: the line “${LAST_LINE}” is missing.`);
  }
  const json = parseJson(text);
  if (!json && /\.json$/i.test(fileName)) {
    throw new Failure(`${fileName} is not JSON. ${jsonMistake(text).message}`);
  }
  return json && !/\.ya?ml$/i.test(fileName) ? json : parseYamlTexts(text);
}

/**
 * @param {Mapping} mapping
 * @returns {Wanted[]}
 */
function subtree(mapping, inheritedAcl) {
  const {path, values} = mapping;
  const subtreeAcl = mapping.acl('$subtreeAcl') ?? inheritedAcl;
  const descendants = [...values].filter(([key]) => !DIRECTIVES.includes(key)).flatMap(([key, value]) => {
    if (/^\$(?!\$)/.test(key)) {
      throw new Failure(`The console cannot import ${key} in ${path}.`);
    }
    if (!isName(key)) {
      throw new Failure(`“${key}” in ${path} is not the name of a znode.`);
    }
    return subtree(new Mapping(childOf(path, key.replace(/^\$/, '')), value), subtreeAcl);
  });
  return [{
    path,
    ...mapping.data(),
    ...mapping.kind(),
    acl: mapping.acl('$acl') ?? subtreeAcl,
    nextSequence: mapping.number('$sequence', 0, SEQUENCE_MAX),
    hasSubtreeAcl: values.has('$subtreeAcl'),
  }, ...descendants];
}

/** The directives and children of one znode. A method returns undefined if its directive is missing. */
class Mapping {
  constructor(path, value) {
    this.path = path;
    this.values = new Map();
    for (const field of value.fields ?? [{name: '"$data"', value}]) {
      const key = JSON.parse(field.name);
      if (this.values.has(key)) {
        throw new Failure(`“${key}” appears twice in ${path}.`);
      }
      this.values.set(key, field.value);
    }
  }

  data() {
    const digits = this.#text('$base64')?.replace(/[ \t-\r]/g, '');
    if (digits === undefined) {
      const value = this.values.get('$data');
      return value && {data: value.text === 'null' ? null : this.#text('$data'), encoding: 'text'};
    }
    if (this.values.has('$data')) {
      throw new Failure(`${this.path} has both $data and $base64.`);
    }
    if (!/^[A-Za-z0-9+/]*={0,2}$/.test(digits) || (digits.endsWith('=') ? digits.length % 4 !== 0 : digits.length % 4 === 1)) {
      throw new Failure(`$base64 of ${this.path} is not base64.`);
    }
    return {data: digits, encoding: 'base64'};
  }

  kind() {
    const isContainer = this.flag('$container');
    const ttl = this.number('$ttl', 1, TTL_MS_MAX);
    if (isContainer && ttl) {
      throw new Failure(`${this.path} has both $container and $ttl.`);
    }
    if (ttl) {
      return {kind: 'ttl', ttl};
    }
    return isContainer === undefined ? undefined : {kind: isContainer ? 'container' : 'persistent'};
  }

  acl(key) {
    const value = this.values.get(key);
    return value && parseAcl((value.items ?? [value]).map(entry => this.#text(key, entry)).join(','));
  }

  flag(key) {
    const text = this.#text(key);
    if (![undefined, 'true', 'false'].includes(text)) {
      throw new Failure(`${key} of ${this.path} must be true or false.`);
    }
    return text && text === 'true';
  }

  number(key, min, max) {
    const text = this.#text(key);
    if (text !== undefined && !(/^\d{1,18}$/.test(text) && Number(text) >= min && Number(text) <= max)) {
      throw new Failure(`${key} of ${this.path} must be a number from ${min} to ${max}.`);
    }
    return text && Number(text);
  }

  #text(key, value = this.values.get(key)) {
    if (value === undefined) {
      return undefined;
    }
    const text = value.kind === 'string' ? JSON.parse(value.text) : value.text;
    if (text === undefined || value.text === 'null' || /\p{Surrogate}/u.test(text)) {
      throw new Failure(`${key === '$data' ? 'The data' : key} of ${this.path} must be a string.`);
    }
    if (/(?<!\$)\$\{/.test(text)) {
      throw new Failure(`${this.path} contains a variable; a literal \${ is written as $\${.`);
    }
    return text.replaceAll('$${', () => '${');
  }
}
