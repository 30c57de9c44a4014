// Runs before the scripts of each page, and logs the lines that Browser.assertNoErrors looks for.
{
  const RAW = /Cannot (?:read|set|destructure) propert|is not (?:a function|defined|iterable)|Failed to (?:fetch|execute|construct)|\b(?:Type|Reference|Range|Syntax|URI)Error\b|YAMLException|\bundefined\b|\[object \w+\]/;
  const report = text => console.error(`Page error: ${text}`);

  // The browser also uses this event to announce that it postpones a layout to the next frame.
  addEventListener('error', event => event.message.startsWith('ResizeObserver loop') || report(event.error?.stack ?? event.message));
  addEventListener('securitypolicyviolation', event => report(`violates ${event.violatedDirective}`));
  addEventListener('unhandledrejection', event => setTimeout(() => event.defaultPrevented || report(event.reason?.stack ?? event.reason)));
  new MutationObserver(changes => changes
    .flatMap(change => (change.type === 'characterData' ? [change.target] : [...change.addedNodes]))
    .map(node => node.textContent)
    .filter(text => RAW.test(text))
    .forEach(report)).observe(document, {subtree: true, childList: true, characterData: true});
}
