import {element, fill} from './dom.js';

/** Requests that take longer are reported as slow. */
const SLOW_MS = 2000;

const failing = new Map();
const slow = new Set();

/** Reports in a line below the header how the server answers. Returns the functions that end the report of a request. */
export function watchRequest() {
  const request = {};
  const timer = setTimeout(() => {
    slow.add(request);
    show();
  }, SLOW_MS);
  return {
    failed(reason) {
      failing.set(request, reason);
      show();
    },
    ended() {
      clearTimeout(timer);
      slow.delete(request);
      failing.delete(request);
      show();
    },
  };
}

function show() {
  const line = document.getElementById('connection');
  const [reason] = failing.values();
  line.className = reason ? 'failing' : slow.size > 0 ? 'slow' : '';
  if (reason) {
    fill(line, element('strong', {}, reason), ' What you see may be outdated. Trying again…');
  } else {
    fill(line, slow.size > 0 && 'Waiting for the server…');
  }
}
