// Lets Node load the console's files as a browser does: as modules, with the libraries next to them.
import {registerHooks} from 'node:module';

const LIBRARIES = new Map([
  ['./js-yaml.js', 'js-yaml'],
  ['./diff-arrays.js', 'diff'],
  ['./xml-validator.js', new URL('../../../../node_modules/fast-xml-parser/src/validator.js', import.meta.url).href],
]);

registerHooks({
  resolve(name, context, next) {
    const found = next(LIBRARIES.get(name) ?? name, context);
    return found.url.includes('/http/console/') ? {...found, format: 'module'} : found;
  },
});
