// The libraries that Console.java serves from their jars, and the client that bin/check installs for its tests.
declare module '*/js-yaml.js' {
  export * from 'js-yaml';
  export const types: Record<string, import('js-yaml').Type>;
}
declare module '*/diff-arrays.js' {
  export {diffArrays} from 'diff';
}
declare module '*/xml-validator.js' {
  export function validate(text: string): true | import('fast-xml-parser').ValidationError;
}
declare module '*/codemirror.js';
declare module '*/codemirror-brackets.js';
declare module '*/codemirror-json.js';
declare module '*/codemirror-properties.js';
declare module '*/codemirror-run.js';
declare module '*/codemirror-xml.js';
declare module '*/codemirror-yaml.js';
declare module 'node-zookeeper-client';

interface Window {
  CodeMirror: any;
}
