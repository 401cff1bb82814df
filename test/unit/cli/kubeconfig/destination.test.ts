import {
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import type { Context } from '../../../../src/cli/kubeconfig/config-text.ts';
import { destinationOf, freeName, saveContext } from '../../../../src/cli/kubeconfig/destination.ts';
import { selfSigned } from '../../../rig/certificate.ts';

const ca = selfSigned().cert.toString();
const otherCa = selfSigned().cert.toString();
const context: Context = {
  name: 'alice@inventory',
  ca,
  server: { url: 'https://192.0.2.11:6443' },
  credentials: { cert: 'certificate', key: 'key' },
  controlPlanes: new Map(),
};

const withHosts = (...hosts: readonly string[]): Context => ({
  ...context,
  controlPlanes: new Map(hosts.map((host) => [host, { url: `https://${host}:6443` }])),
});

const foreign = `# Mine.
apiVersion: v1
kind: Config
current-context: work
clusters:
- name: work
  cluster: {server: "https://192.0.2.99"}
users:
- name: work
  user:
    token: "yes" # A string.
contexts:
- name: work
  context: {cluster: work, user: work}
`;

function setup(text?: string) {
  const dir = mkdtempSync(join(tmpdir(), 'hlb-kubeconfig-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const path = join(dir, 'config');
  if (text !== undefined) writeFileSync(path, text, { mode: 0o644 });
  const read = (): string => readFileSync(path, 'utf8');
  return { dir, path, read, merge: { path, merged: [path] }, output: { path, merged: [] } };
}

describe('--merge', () => {
  it('writes to ~/.kube/config, or to the first file of KUBECONFIG that exists', () => {
    const { dir, path } = setup('');
    const pathWith = (env: NodeJS.ProcessEnv) => destinationOf({ merge: true }, { env, home: '/h', cwd: dir })?.path;
    expect(pathWith({})).toBe('/h/.kube/config');
    expect(pathWith({ KUBECONFIG: ':missing:config' })).toBe(path);
    expect(pathWith({ KUBECONFIG: 'missing:gone' })).toBe(join(dir, 'missing'));
  });

  it('adds a context, switches to it, and keeps the other entries with their comments and quotes', () => {
    const { dir, path, read, merge } = setup(foreign);
    expect(saveContext(merge, context)).toBeUndefined();
    const before = parse(foreign);
    expect(parse(read())).toMatchObject({
      'current-context': context.name,
      clusters: [...before.clusters, { name: context.name, cluster: { server: context.server.url } }],
      users: [...before.users, { name: context.name, user: { 'client-key-data': btoa('key') } }],
      contexts: [...before.contexts, { context: { cluster: context.name, user: context.name } }],
    });
    expect(read()).toMatch(/^# Mine\.\n.*token: "yes" # A string\./s);
    expect(statSync(path).mode & 0o777).toBe(0o600);
    expect(readdirSync(dir)).toEqual(['config']);
  });

  it.each([undefined, '', '{"kind": "Config", "clusters": []}', 'clusters: null\nusers: null\npreferences: {}\n'])(
    'fills a kubeconfig without entries: %j',
    (text) => {
      const { read, merge } = setup(text);
      expect(saveContext(merge, { ...context, name: 'no' })).toBeUndefined();
      const entries = [{ name: 'no' }];
      expect(parse(read(), { version: '1.1' })).toMatchObject({ clusters: entries, users: entries, contexts: entries });
    },
  );

  it('renews its own context, and keeps the namespace that the user chose', () => {
    const { path, read, merge } = setup();
    saveContext(merge, { ...context, server: { url: 'https://127.0.0.1:1', tlsName: 'kubernetes' } });
    expect(read()).toContain('tls-server-name: kubernetes');
    writeFileSync(path, read().replace('  context:\n', '$&    namespace: shop\n'));
    expect(saveContext(merge, context)).toBeUndefined();
    expect(parse(read())).toMatchObject({
      clusters: [{ cluster: { server: context.server.url } }],
      contexts: [{ context: { namespace: 'shop' } }],
    });
    expect(read()).not.toContain('tls-server-name');
  });

  it('takes the next name if another cluster has the first', () => {
    const { merge } = setup();
    saveContext(merge, context);
    expect(freeName(merge, [context.name, 'next'], context)).toEqual({ ok: true, value: context.name });
    expect(freeName(merge, [context.name, 'next'], { ...context, ca: otherCa })).toEqual({ ok: true, value: 'next' });
  });

  it('neither replaces an entry that it did not write, nor hides one of a later file', () => {
    const { dir, path, read, merge } = setup(foreign);
    const first = join(dir, 'first');
    for (const destination of [merge, { path: first, merged: [first, path] }])
      expect(saveContext(destination, { ...context, name: 'work' })?.message).toContain(
        `"${path}" has an entry "work"`,
      );
    expect(read()).toBe(foreign);
    expect(readdirSync(dir)).toEqual(['config']);
  });

  it('keeps a symbolic link', () => {
    const { dir, read } = setup(foreign);
    const link = join(dir, 'link');
    symlinkSync('config', link);
    saveContext({ path: link, merged: [link] }, context);
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
    expect(read()).toContain(context.name);
  });

  it('leaves a file alone while kubectl changes it', () => {
    const { dir, path, read, merge } = setup(foreign);
    writeFileSync(`${path}.lock`, '');
    expect(saveContext(merge, context)?.help).toContain('config.lock');
    expect(read()).toBe(foreign);
    expect(readdirSync(dir)).toContain('config.lock');
  });
});

describe('--output', () => {
  it('replaces the file that it wrote before, also for another cluster', () => {
    const { path, read, output } = setup();
    saveContext(output, context);
    expect(saveContext(output, { ...context, name: 'new', ca: otherCa })).toBeUndefined();
    expect(parse(read()).users).toMatchObject([{ name: 'new' }]);
    expect(statSync(path).mode & 0o777).toBe(0o600);
  });

  it('refuses a kubeconfig with other entries, and a device', () => {
    const { read, output } = setup(foreign);
    expect(saveContext(output, context)?.help).toContain('--merge');
    expect(read()).toBe(foreign);
    expect(freeName({ path: '/dev/null', merged: [] }, ['a'], context).ok).toBe(false);
  });
});

describe('the contexts of the control planes', () => {
  it('share the user and the namespace, and follow the inventory', () => {
    const { path, read, merge } = setup(foreign);
    saveContext(merge, withHosts('cp1', 'cp2'));
    writeFileSync(path, read().replace('  context:\n', '$&    namespace: shop\n'));
    expect(saveContext(merge, withHosts('cp2', 'cp3'))).toBeUndefined();
    const [main, cp2, cp3] = ['', '-cp2', '-cp3'].map((end) => `${context.name}${end}`);
    expect(parse(read())).toMatchObject({
      'current-context': main,
      clusters: [
        { name: 'work' },
        { name: main },
        { name: cp2 },
        { name: cp3, cluster: { server: 'https://cp3:6443' } },
      ],
      users: [{ name: 'work' }, { name: main }],
      contexts: [
        { name: 'work' },
        ...[main, cp2, cp3].map((name) => ({ name, context: { cluster: name, user: main, namespace: 'shop' } })),
      ],
    });
  });

  it('are replaced by --output', () => {
    const { read, output } = setup();
    saveContext(output, withHosts('cp1', 'cp2'));
    expect(saveContext(output, { ...context, name: 'new' })).toBeUndefined();
    expect(parse(read()).contexts).toMatchObject([{ name: 'new' }]);
  });

  it('replace no other context of that name', () => {
    const { merge } = setup();
    saveContext(merge, { ...context, name: `${context.name}-cp2` });
    expect(saveContext(merge, withHosts('cp1', 'cp2'))?.message).toContain(`has an entry "${context.name}-cp2"`);
  });
});

describe('a file that is no kubeconfig', () => {
  it.each(['users: [{token: hush-hush', 'users: hush-hush', 'hush-hush', 'all: {hosts: hush-hush}', 'users: *none'])(
    'stays as it is, and the error quotes no secret: %j',
    (text) => {
      const { read, merge, output } = setup(text);
      for (const destination of [merge, output]) {
        const failure = saveContext(destination, context);
        expect(failure?.code).toBe('cli/kubeconfig-file');
        expect(JSON.stringify(failure)).not.toContain('hush');
      }
      expect(read()).toBe(text);
    },
  );
});
