/** Returns the path of a child. */
export function childOf(parent, name) {
  return parent === '/' ? `/${name}` : `${parent}/${name}`;
}

/** Returns the parent of a path, which is not the root. */
export function parentOf(path) {
  return path.slice(0, path.lastIndexOf('/')) || '/';
}

/** Returns the last component, which is empty for the root. */
export function nameOf(path) {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Returns the root, the ancestors and the znode itself, in this order. */
export function ancestry(path) {
  const parts = path.split('/').filter(part => part !== '');
  return ['/', ...parts.map((part, index) => `/${parts.slice(0, index + 1).join('/')}`)];
}

/** Returns the path as a part of a URL. */
export function encoded(path) {
  return path.split('/').map(encodeURIComponent).join('/');
}

/** Returns the text of a part of a URL, also if the user has typed it without encoding. */
export function decoded(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** Returns the address of a znode in the console. */
export function linkTo(path) {
  return `#/znodes${encoded(path)}`;
}

/** Compares names as the server does: by their UTF-16 code units. */
export function compareNames(one, other) {
  return one < other ? -1 : Number(one > other);
}

/** Returns whether a path is `root` or below it. */
export function isWithin(root, path) {
  return path === root || path.startsWith(childOf(root, ''));
}

/** Returns the deepest path that contains all of these. */
export function commonRoot(paths) {
  return ancestry(paths[0]).findLast(root => paths.every(path => isWithin(root, path))) ?? '/';
}
