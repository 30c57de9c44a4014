/** Checks YAML, and shows it as JSON and JSON as YAML, with all digits of their numbers. */

import {failToLoad, Failure} from './failure.js';

const JSON_NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?$/i;
/** Aliases let a short text expand to billions of characters. */
const EXPANDED_MAX = 8_000_000;

const library = () => import('./js-yaml.js').catch(failToLoad);

/** A number as it is written. */
class Digits {
  /** Without a tag, js-yaml does not call `toString` for a key. */
  [Symbol.toStringTag] = 'Digits';

  constructor(written) {
    this.written = written;
  }

  toString() {
    return this.written;
  }

  toJSON() {
    return /** @type {any} */ (JSON).rawJSON(this.written);
  }
}

function schemaOf(yaml) {
  const digits = new yaml.Type('tag:yaml.org,2002:float', {
    kind: 'scalar',
    resolve: data => JSON_NUMBER.test(data ?? ''),
    construct: data => new Digits(data),
    instanceOf: Digits,
    represent: String,
  });
  return yaml.FAILSAFE_SCHEMA.extend({implicit: [yaml.types.null, yaml.types.bool, digits, yaml.types.merge]});
}

async function load(text) {
  const yaml = await library();
  try {
    return yaml.load(text, {schema: schemaOf(yaml), json: true});
  } catch (mistake) {
    throw mistake instanceof yaml.YAMLException
      ? new Failure(`The text is neither JSON nor YAML: ${mistake.reason}${mistake.mark ? ` in line ${mistake.mark.line + 1}` : ''}.`)
      : mistake;
  }
}

/** Returns a YAML mapping or list as JSON. Fails for a text without any structure, which would be valid YAML too. */
export async function yamlAsJson(text) {
  const value = await load(text);
  if (typeof value !== 'object' || value === null || value instanceof Digits) {
    throw new Failure('This data is neither JSON nor YAML.');
  }
  let left = EXPANDED_MAX;
  try {
    return JSON.stringify(value, (name, inner) => {
      left -= 10 + name.length + (typeof inner === 'string' ? inner.length : 0);
      if (left < 0) {
        throw new RangeError();
      }
      return inner;
    });
  } catch {
    throw new Failure('The aliases of this YAML expand too far, or refer to a value that contains them.');
  }
}

/** Returns JSON as YAML. */
export async function jsonAsYaml(text) {
  const yaml = await library();
  return yaml.dump(await load(text), {schema: schemaOf(yaml), lineWidth: -1}).trimEnd();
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
