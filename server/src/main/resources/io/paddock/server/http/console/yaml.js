/** Reads YAML as the values of json.js, so that numbers stay as they are. */

const DECIMAL = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?$/i;

/** Returns the value of a YAML text. Fails with the line of the first mistake. */
export async function parseYaml(text) {
  const yaml = await import('./js-yaml.js');
  const literal = (tag, pattern, source) => new yaml.Type(`tag:yaml.org,2002:${tag}`, {
    kind: 'scalar',
    resolve: data => data !== null && pattern.test(data),
    construct: data => ({literal: source(data)}),
  });
  const schema = yaml.FAILSAFE_SCHEMA.extend({
    implicit: [
      literal('null', /^(?:~|null|Null|NULL|)$/, () => 'null'),
      literal('bool', /^(?:true|True|TRUE|false|False|FALSE)$/, data => data.toLowerCase()),
      literal('int', /^[-+]?(?:\d+|0o[0-7]+|0x[0-9a-fA-F]+)$/, integer),
      literal('float', /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?$/, data => (DECIMAL.test(data) ? data : String(Number(data)))),
    ],
  });
  return valueOf(yaml.load(text, {schema}));
}

function integer(data) {
  if (DECIMAL.test(data)) {
    return data;
  }
  const digits = data.replace(/^[-+]/, '').replace(/^0+(?=\d)/, '');
  return (data.startsWith('-') ? '-' : '') + BigInt(digits).toString();
}

function valueOf(loaded) {
  if (loaded === undefined || loaded === null) {
    return {kind: 'other', text: 'null'};
  }
  if (typeof loaded === 'string') {
    return {kind: 'string', text: JSON.stringify(loaded)};
  }
  if (Array.isArray(loaded)) {
    return {kind: 'list', items: loaded.map(valueOf)};
  }
  if (typeof loaded.literal === 'string' && Object.keys(loaded).length === 1) {
    return {kind: 'other', text: loaded.literal};
  }
  return {
    kind: 'object',
    fields: Object.entries(loaded).map(([name, value]) => ({name: JSON.stringify(name), value: valueOf(value)})),
  };
}
