import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { assert, property, uint8Array } from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { dnsAnswer } from '../../../src/lab/mirror/serve.ts';

describe("the mirror's name server", () => {
  it('gives a real resolver its address for the names that it serves, and no other name exists', async () => {
    const server = createSocket('udp4', (query, from) =>
      server.send(dnsAnswer(query, ['pkgs.k8s.io'], '198.18.1.2') ?? '', from.port, from.address),
    );
    await once(server.bind(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const resolver = new Resolver({ timeout: 5000, tries: 1 });
    resolver.setServers([`127.0.0.1:${server.address().port}`]);
    expect(await resolver.resolve4('PKGS.k8s.io')).toEqual(['198.18.1.2']);
    await expect(resolver.resolve6('pkgs.k8s.io')).rejects.toMatchObject({ code: 'ENODATA' });
    await expect(resolver.resolve4('example.org')).rejects.toMatchObject({ code: 'ENOTFOUND' });
  });

  it('survives any message', () => {
    assert(
      property(uint8Array({ maxLength: 40, max: 8 }), (bytes) => {
        expect(() => dnsAnswer(Buffer.from(bytes), [], '198.18.1.2')).not.toThrow();
      }),
    );
  });
});
