/** @type {[string, number][]} */
const UNITS = [['d', 86_400_000], ['h', 3_600_000], ['min', 60_000], ['s', 1000]];

/** Returns a time for people, such as "3 h 12 min". */
export function duration(ms) {
  if (ms < 1000) {
    return `${ms} ms`;
  }
  const first = UNITS.findIndex(([, unit]) => ms >= unit);
  return UNITS.slice(first, first + 2)
    .map(([name, unit], index) => ({value: Math.floor((index === 0 ? ms : ms % UNITS[first][1]) / unit), name}))
    .filter(({value}, index) => index === 0 || value > 0)
    .map(({value, name}) => `${value} ${name}`)
    .join(' ');
}

/** Returns a local time with its date, in a form that a restore accepts in every locale. */
export function dateTime(ms) {
  return new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().replace('T', ' ').slice(0, -5);
}

/** Returns a moment, without the date if that is today. */
export function moment(ms) {
  const [day, time] = dateTime(ms).split(' ');
  return dateTime(Date.now()).startsWith(day) ? time : `${day} ${time}`;
}

/** Returns a count or a rate, with a fraction only if it is small. */
export function amount(value) {
  return value < 10 && value % 1 !== 0 ? value.toFixed(1) : Math.round(value).toLocaleString();
}

/** Returns a count with its noun, such as "2 znodes". */
export function counted(count, noun) {
  return `${count.toLocaleString()} ${noun}${count === 1 ? '' : 's'}`;
}
