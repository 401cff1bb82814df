import { createSocket } from 'node:dgram';
import { readFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:https';
import { dnsAnswer, serveFiles } from './serve.ts';
import { MirrorSettings, proxyPort } from './settings.ts';

// Usage: node lab-mirror.js SETTINGS_FILE
// All that the hosts of a lab see of the internet. It runs in a network namespace of its own, and opens no connection.

const [file = ''] = process.argv.slice(2);
const { address, names, proxy, key, certificate, files } = MirrorSettings.parse(JSON.parse(readFileSync(file, 'utf8')));

const dns = createSocket('udp4', (query, from) => {
  const answer = dnsAnswer(query, proxy ? [] : names, address);
  if (answer !== undefined) dns.send(answer, from.port, from.address, () => undefined);
});
dns.bind(53, address);

const https = createServer({ key: readFileSync(key), cert: readFileSync(certificate) }, serveFiles(files));
if (proxy) {
  // Like the proxy of a company, it refuses to connect to the addresses of the cluster.
  createHttpServer((_, response) => response.writeHead(403).end())
    .on('connect', ({ url }, socket) => {
      socket.on('error', () => undefined);
      if (!names.some((name) => url === `${name}:443`)) {
        socket.end('HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n');
        return;
      }
      socket.write('HTTP/1.1 200 Connection established\r\n\r\n');
      https.emit('connection', socket);
    })
    .listen(proxyPort, address);
} else https.listen(443, address);
