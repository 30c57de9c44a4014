/** Reads YAML as the values of json.js, so that numbers stay as they are. */

import {CommonYaml} from './common-yaml.js';
import {failToLoad, Failure} from './failure.js';

const DECIMAL = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?$/i;
const VALUES_MAX = 500_000;
const DEPTH_MAX = 200;
const NULL = /^(?:~|null|Null|NULL|)$/;

const library = () => import('./js-yaml.js').catch(failToLoad);

/** A scalar that is no string. As a key, it stays as it is written. */
class Literal {
  /** Without a tag, js-yaml does not call `toString`. */
  [Symbol.toStringTag] = 'Literal';
  #written;
  #json;

  constructor(written, json) {
    this.#written = written;
    this.#json = json;
  }

  get json() {
    return this.#json;
  }

  toString() {
    return this.#written;
  }
}

function literalType(yaml, tag, pattern, toJson) {
  return new yaml.Type(`tag:yaml.org,2002:${tag}`, {
    kind: 'scalar',
    resolve: data => data !== null && pattern.test(data),
    construct: data => new Literal(data, toJson(data)),
  });
}

/** Returns the value of a YAML text. Fails with the line of the first mistake. */
export async function parseYaml(text) {
  const yaml = await library();
  const literal = (tag, pattern, toJson) => literalType(yaml, tag, pattern, toJson);
  const schema = yaml.FAILSAFE_SCHEMA.extend({
    implicit: [
      yaml.types.merge,
      literal('null', NULL, () => 'null'),
      literal('bool', /^(?:true|True|TRUE|false|False|FALSE)$/, data => data.toLowerCase()),
      literal('int', /^[-+]?(?:\d+|0o[0-7]+|0x[0-9a-fA-F]+)$/, integer),
      literal('float', /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?$/, data => (DECIMAL.test(data) ? data : String(Number(data)))),
    ],
  });
  return valueOf(load(yaml, text, {schema}));
}

/**
 * Reads YAML as the shell does: every scalar other than null stays the text that it is written as, and `<<` merges.
 * The shell's parser follows YAML 1.1 and this one 1.2, so this fails wherever they might disagree.
 */
export async function parseYamlTexts(text) {
  const yaml = await library();
  const schema = yaml.FAILSAFE_SCHEMA.extend({implicit: [literalType(yaml, 'null', NULL, () => 'null'), yaml.types.merge]});
  const subset = new CommonYaml(text);
  const value = valueOf(load(yaml, text, {schema, listener: (event, state) => subset.notice(event, state)}));
  subset.end();
  return value;
}

function load(yaml, text, options) {
  try {
    const documents = yaml.loadAll(text, null, options);
    if (documents.length > 1) {
      throw new Failure(`The text has ${documents.length} YAML documents, separated by ---.`);
    }
    return documents[0];
  } catch (mistake) {
    throw mistake instanceof yaml.YAMLException
      ? new Failure(`The text is neither JSON nor YAML: ${mistake.reason}${mistake.mark ? ` in line ${mistake.mark.line + 1}` : ''}.`)
      : mistake;
  }
}

/** Returns the first mistake in a text as `{at, message}`, or undefined. Tags of applications, such as `!secret`, are none. */
export async function yamlMistake(text) {
  const yaml = await library();
  const tags = /** @type {const} */ (['scalar', 'sequence', 'mapping']).map(kind => new yaml.Type('', {kind, multi: true}));
  try {
    yaml.loadAll(text, null, {schema: yaml.DEFAULT_SCHEMA.extend(tags)});
    return undefined;
  } catch (mistake) {
    if (!(mistake instanceof yaml.YAMLException)) {
      throw mistake;
    }
    return {at: mistake.mark?.position ?? 0, message: `${mistake.reason[0].toUpperCase()}${mistake.reason.slice(1)}.`};
  }
}

function integer(data) {
  if (DECIMAL.test(data)) {
    return data;
  }
  const digits = data.replace(/^[-+]/, '').replace(/^0+(?=\d)/, '');
  return (data.startsWith('-') ? '-' : '') + BigInt(digits).toString();
}

/**
 * @param depth is limited, because an alias may refer to a value that contains it
 * @param budget counts down the values, because aliases let a short text expand to billions
 */
function valueOf(loaded, depth = 0, budget = {left: VALUES_MAX}) {
  if (--budget.left < 0 || depth > DEPTH_MAX) {
    throw new Failure(`The text expands to more than ${VALUES_MAX.toLocaleString()} values or ${DEPTH_MAX} levels.`);
  }
  if (loaded === undefined || loaded === null) {
    return {kind: 'other', text: 'null'};
  }
  if (typeof loaded === 'string') {
    return {kind: 'string', text: JSON.stringify(loaded)};
  }
  if (Array.isArray(loaded)) {
    return {kind: 'list', items: loaded.map(item => valueOf(item, depth + 1, budget))};
  }
  if (loaded instanceof Literal) {
    return {kind: 'other', text: loaded.json};
  }
  return {
    kind: 'object',
    fields: Object.entries(loaded).map(([name, value]) => ({name: JSON.stringify(name), value: valueOf(value, depth + 1, budget)})),
  };
}
