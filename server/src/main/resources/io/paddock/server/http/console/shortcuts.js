import {element} from './dom.js';
import {openDialog} from './dialog.js';

const KEYS = {
  '/': 'Search',
  '↑ ↓ ← →': 'Move in the tree',
  e: 'Edit the data',
  n: 'New child',
  c: 'Copy',
  a: 'Change the ACL',
  Delete: 'Delete',
  'Ctrl Enter': 'Submit a dialog',
  Esc: 'Close a dialog or the search',
  '1 … 6': 'The views, in their order',
  '?': 'This list',
};

/** A key without Ctrl or Alt presses the visible button with this `data-key`, unless the user is typing. */
export function connectShortcuts() {
  document.addEventListener('keydown', event => {
    const isTyping = event.target instanceof Element && event.target.closest('input, textarea, select');
    const dialog = [...document.querySelectorAll('dialog[open]')].at(-1);
    if (dialog && event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      // A key that is held down must not also confirm the review that it has opened.
      if (!event.repeat) {
        dialog.querySelector('form').requestSubmit();
      }
      return;
    }
    if (isTyping || dialog || event.ctrlKey || event.altKey || event.metaKey) {
      return;
    }
    const target = document.querySelector(`[data-key="${CSS.escape(event.key)}"]`);
    if (event.key === '?') {
      showKeys();
    } else if (target instanceof HTMLElement && target.checkVisibility()) {
      event.preventDefault();
      target.matches('input') ? target.focus() : target.click();
    }
  });
}

function showKeys() {
  openDialog({
    title: 'Keyboard',
    content: element('dl.keys', {}, ...Object.entries(KEYS).map(([key, meaning]) =>
      [element('dt', {}, ...key.split(' ').map(each => element('kbd', {}, each))), element('dd', {}, meaning)]).flat()),
    action: 'Close',
  });
}
