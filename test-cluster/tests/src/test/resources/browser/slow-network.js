// Delays the requests of a page while `network.hold` is in force, and counts those that change something.
(() => {
  const realFetch = window.fetch;
  let gate = Promise.resolve();
  const network = {
    running: 0,
    writes: 0,
    release() {},
    hold() {
      gate = new Promise(resolve => {
        network.release = () => resolve(undefined);
      });
    },
  };
  window.fetch = async (address, options) => {
    network.running++;
    network.writes += Number(options?.method !== 'GET' && !/dryRun=true|\/v1\/(?:plans|restores)(?!.*approve=)/.test(String(address)));
    try {
      await gate;
      const response = await realFetch(address, options);
      const text = await response.text();
      // The page gets the body without a further task, so its next request begins before this one stops counting.
      return Object.assign(response, {json: async () => JSON.parse(text)});
    } finally {
      setTimeout(() => network.running--);
    }
  };
  Object.assign(window, {network});
})();
