/** Lets Node load the console's files as a browser does: as modules, with js-yaml next to them. */
export async function resolve(name, context, next) {
  const found = await next(name === './js-yaml.js' ? 'js-yaml' : name, context);
  return found.url.includes('/http/console/') ? {...found, format: 'module'} : found;
}
