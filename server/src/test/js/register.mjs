// Lets Node load the console's files as a browser does: as modules, with js-yaml next to them.
import {registerHooks} from 'node:module';

registerHooks({
  resolve(name, context, next) {
    const found = next(name === './js-yaml.js' ? 'js-yaml' : name, context);
    return found.url.includes('/http/console/') ? {...found, format: 'module'} : found;
  },
});
