import {element, fill} from './dom.js';
import {followFresh} from './polling.js';
import {counted, moment} from './units.js';

const POLL_MS = 1000;
const MARKS = {healthy: '✓', warning: '!', critical: '!', unknown: '?'};
const SEVERITIES = {critical: 'Critical', warning: 'Warning', notice: 'Advice'};

const changes = new EventTarget();
let current = {status: 'unknown', summary: '', problems: []};

/** Follows the health for as long as the page is open, and shows it in `link` in every view. */
export function followHealth(link) {
  const show = next => {
    if (JSON.stringify(next) !== JSON.stringify(current)) {
      current = next;
      link.className = current.status;
      link.title = current.summary;
      fill(link, element('i'), element('span', {}, label(current)));
      changes.dispatchEvent(new Event('change'));
    }
  };
  followFresh('health', POLL_MS, show, reason =>
    show({status: 'unknown', summary: reason ? `The health of the ensemble is unknown. ${reason}` : 'Checking the ensemble…', problems: []}));
}

function label({status, serving = false, problems}) {
  if (status === 'unknown') {
    return 'Unknown';
  }
  if (!serving) {
    return 'Not serving';
  }
  return status === 'healthy' ? 'Healthy' : counted(problems.filter(({severity}) => severity !== 'notice').length, 'problem');
}

/**
 * Returns a section with the summary and the problems, which follows the health until `signal` ends it.
 *
 * @param facts an element to show below the summary
 */
export function healthSection(facts, signal) {
  const place = element('section.health', {'aria-live': 'polite'});
  const show = () => {
    place.dataset.status = current.status;
    fill(place,
      element('div.verdict', {},
        element('span.mark', {'aria-hidden': 'true'}, MARKS[current.status]),
        element('div', {}, element('h1', {}, current.summary), facts)),
      current.problems.length > 0 && element('ul.problems', {}, ...current.problems.map(problem)));
  };
  changes.addEventListener('change', show, {signal});
  show();
  return place;
}

function problem({severity, kind, since, text, remedy}) {
  return element('li', {'data-kind': kind},
    element(`span.severity.${severity}`, {}, SEVERITIES[severity]),
    element('div', {},
      element('p', {}, element('strong', {}, text), severity !== 'notice' && element('span.hint', {}, ` Since ${moment(since)}`)),
      element('p.hint', {}, remedy.split('`').map((part, index) => (index % 2 === 0 ? part : element('code', {}, part))))));
}
