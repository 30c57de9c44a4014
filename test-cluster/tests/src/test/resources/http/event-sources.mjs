// Follows /followed with one standard EventSource for each server, and prints the versions that each has received.
// Usage: node event-sources.mjs PORT...
import {once} from 'node:events';
import {createServer, get} from 'node:http';

// An EventSource cannot send a password, which a browser adds. This adds it, and passes on everything else unchanged.
const login = createServer((request, response) => {
  const port = request.url?.slice(1);
  const options = {host: '127.0.0.1', port, path: '/v1/changes/followed', auth: 'me:secret', headers: request.headers, agent: false};
  get(options, reply => {
    response.writeHead(reply.statusCode ?? 500, reply.headers);
    reply.on('error', () => response.destroy()).pipe(response);
  }).on('error', () => response.destroy());
}).listen(0, '127.0.0.1');
await once(login, 'listening');
const {port: own} = /** @type {import('node:net').AddressInfo} */ (login.address());

for (const port of process.argv.slice(2)) {
  /** @type {number[]} */
  const versions = [];
  const source = new globalThis.EventSource(`http://127.0.0.1:${own}/${port}`);
  source.addEventListener('position', () => console.log(`${port} follows`), {once: true});
  source.onerror = () => console.log(`${port} has the state ${source.readyState}`);
  source.onmessage = event => {
    versions.push(JSON.parse(event.data).version);
    console.log(`${port} has ${JSON.stringify(versions)}`);
  };
}
