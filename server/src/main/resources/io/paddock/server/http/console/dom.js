/**
 * Creates an element.
 *
 * @param tag the name, and classes after dots
 * @param attributes attributes and properties by name; functions under names like "onclick" listen to events
 * @param children elements and texts. A text always stays a text, whatever markup it contains.
 * @returns {any} an element of the type that the tag names
 */
export function element(tag, attributes = {}, ...children) {
  const [name, ...classes] = tag.split('.');
  const created = document.createElement(name);
  created.classList.add(...classes);
  for (const [key, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      created.addEventListener(key.slice(2), value);
    } else if (key === 'value') {
      created.value = value;
    } else if (key === 'class') {
      created.classList.add(...value.split(' ').filter(each => each !== ''));
    } else if (value !== undefined && value !== false) {
      created.setAttribute(key, value === true ? '' : value);
    }
  }
  created.append(...shown(children));
  return created;
}

/** Replaces everything in an element. */
export function fill(parent, ...children) {
  keepingFocus(parent, () => parent.replaceChildren(...shown(children)));
  return parent;
}

/** Draws a part of the page again. If that replaces the element with the keyboard's focus, its successor gets the focus. */
export function keepingFocus(parent, draw) {
  const focused = document.activeElement;
  const nameOf = each => `${each.className} ${each.getAttribute('href')} ${each.ariaLabel ?? each.textContent}`;
  const alike = () => [...parent.querySelectorAll(focused.tagName)].filter(each => nameOf(each) === nameOf(focused));
  const index = parent.contains(focused) ? alike().indexOf(focused) : -1;
  draw();
  if (index >= 0 && document.activeElement !== focused) {
    alike()[index]?.focus({preventScroll: true});
  }
}

/** Leaves out what `condition && element(...)` makes of a false condition. */
function shown(children) {
  return children.flat().filter(child => child !== undefined && child !== null && child !== false);
}

/** Returns a button. */
export function button(text, onclick, attributes = {}) {
  return element('button', {type: 'button', onclick, ...attributes}, text);
}

/** Returns a row of column titles. */
export function titles(...names) {
  return element('thead', {}, element('tr', {}, ...names.map(name => element('th', {scope: 'col'}, name))));
}

/** Lets the browser save data as a file. */
export function saveFile(name, data) {
  const address = URL.createObjectURL(new Blob([data]));
  element('a', {href: address, download: name}).click();
  URL.revokeObjectURL(address);
}
