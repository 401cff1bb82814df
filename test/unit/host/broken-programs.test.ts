import {
  accessSync,
  chmodSync,
  constants,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as ask from '../../../src/host/ask.ts';
import type { Condition } from '../../../src/host/condition.ts';
import { factOf } from '../../../src/host/facts.ts';
import type { Observation } from '../../../src/host/observation.ts';
import { compileObservations } from '../../../src/host/observe.ts';
import { observe } from '../../rig/apply.ts';
import { needs } from '../../rig/selection.ts';
import { shellRig } from '../../rig/shells.ts';

/**
 * An observation runs several programs. If any of them is broken, the host gives the right answer or none: a missing part of the
 * answer must never look like a missing file or package.
 */

const rig = shellRig();
const [shell] = rig.shells;
const root = mkdtempSync(join(tmpdir(), 'hlb-broken-'));
const tools = join(root, 'tools');
const fixtures = join(import.meta.dirname, '..', '..', 'fixtures', 'host');

/** Replacements for programs that this machine may not have, with the output of the real ones. */
const standIns: Readonly<Record<string, string>> = {
  crictl: `case $4 in pods) cat '${fixtures}/crictl-pods.json';; ps) cat '${fixtures}/crictl-ps.json';; *) cat '${fixtures}/crictl-inspect.json';; esac`,
  systemctl: `case "$*" in
*--global*) echo enabled;;
*is-enabled*) echo disabled;;
*) printf '%s\\n' Id=old.service LoadState=loaded ActiveState=active SourcePath=/etc/init.d/old UnitFileState=generated NeedDaemonReload=no;;
esac`,
  rpm: `case "$*" in
*whatprovides*virtual*) echo '|foo|2:1.2-3|noarch|';;
*whatprovides*) echo 'no package provides gone'; exit 1;;
*) printf '%s\\n' '|foo|2:1.2-3|noarch|' 'package virtual is not installed' 'package gone is not installed'; exit 2;;
esac`,
  dnf: "printf '%s\\n' '|gone|0:3.1-1|x86_64|' '|foo|2:1.3-1|noarch|'",
  'apt-cache': `printf 'bash:\\n  Installed: 5\\n  Candidate: 9.9\\nnope:\\n  Installed: (none)\\n  Candidate: 1.0-1\\n'`,
};

/** How a program breaks; `real` is the one that works. */
const ways: Readonly<Record<string, (name: string, real: string) => string>> = {
  fails: (name) => `echo "${name}: cannot allocate memory" >&2; exit 1`,
  'fails otherwise': (name) => `echo "${name}: input/output error" >&2; exit 2`,
  'is killed': () => 'kill -9 $$',
  'prints nonsense': () => 'echo lorem ipsum dolor',
  'is cut off': (name, real) => `${real} "$@" | /usr/bin/head -c 30; echo "${name}: write error" >&2; exit 1`,
};

function install(folder: string, name: string, text: string): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`);
  chmodSync(join(folder, name), 0o755);
}

function locate(name: string): string | undefined {
  return [tools, '/usr/sbin', '/usr/bin', '/sbin', '/bin']
    .map((folder) => join(folder, name))
    .find((path) => {
      try {
        accessSync(path, constants.X_OK);
        return true;
      } catch {
        return false;
      }
    });
}

const files = join(root, 'files');
const port = { busy: 0 };
const servers: Server[] = [];
let client: Socket | undefined;

beforeAll(async () => {
  for (const [name, text] of Object.entries(standIns)) install(tools, name, text);
  mkdirSync(join(files, 'folder'), { recursive: true });
  for (const name of ['one', 'two', 'folder/three']) writeFileSync(join(files, name), `content of ${name}\nneedle\n`);
  symlinkSync('one', join(files, 'link'));
  const server = createServer(
    (client) => void client.on('data', (data) => client.end(`answer to ${data.toString()}\n`)),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const socket = createServer(
    (client) => void client.on('data', (data) => client.end(`answer to ${data.toString()}\n`)),
  );
  await new Promise<void>((resolve) => socket.listen(join(files, 'stats'), resolve));
  servers.push(server, socket);
  const address = server.address();
  port.busy = typeof address === 'object' && address !== null ? address.port : 0;
  client = connect(port.busy, '127.0.0.1');
});
afterAll(() => {
  client?.destroy();
  for (const server of servers) server.close();
  rig.dispose();
  rmSync(root, { recursive: true, force: true });
});

const questions: Readonly<Record<string, () => Observation>> = {
  'a file': () => ask.file(`${files}/one`, { hashes: ['sha1', 'md5'], contentLimit: 1000 }),
  'a link': () => ask.file(`${files}/link`),
  'a followed link': () => ask.file(`${files}/link`, { follow: true, contentLimit: 1000 }),
  'no file': () => ask.file(`${files}/none`),
  'a directory': () => ask.directory(files, { hashes: ['sha256'] }),
  'a pattern': () => ask.glob(`${files}/*`),
  'a user': () => ask.user('daemon'),
  'no user': () => ask.user('nobody-here'),
  'a group': () => ask.group('daemon'),
  mounts: () => ask.mounts(`${files}/link`),
  swap: () => ask.swap(),
  'a sysctl': () => ask.sysctl('kernel.ostype'),
  'a kernel module': () => ask.kernelModule('loop'),
  'the host name': () => ask.hostname(),
  'a port': () => ask.port(port.busy),
  'a unit': () => ask.unit('old'),
  'a unit of all users': () => ask.unit('old', { scope: 'global' }),
  'an installed package': () => ask.pkg('bash', 'apt', { candidate: true }),
  'a package that is offered': () => ask.pkg('nope', 'apt'),
  'a virtual package': () => ask.pkg('awk', 'apt'),
  'an installed package of dnf': () => ask.pkg('foo', 'dnf', { candidate: true }),
  'a package that dnf offers': () => ask.pkg('gone', 'dnf'),
  'a virtual package of dnf': () => ask.pkg('virtual', 'dnf'),
  containers: () => ask.containers(),
  'the socket of haproxy': () => ask.haproxy(`${files}/stats`, ['show stat']),
};

/** None of them holds. */
const conditions: Readonly<Record<string, () => Condition>> = {
  'a port to open': () => ({ kind: 'tcp', host: '127.0.0.1', port: 1, open: true, timeoutMs: 1000 }),
  'a port to close': () => ({ kind: 'tcp', host: '127.0.0.1', port: port.busy, open: false, timeoutMs: 1000 }),
  'the connections of a port to end': () => ({ kind: 'drained', port: port.busy }),
  'a line in a file': () => ({ kind: 'path', path: `${files}/one`, present: true, search: 'absent' }),
  'a line to leave a file': () => ({ kind: 'path', path: `${files}/one`, present: false, search: 'needle' }),
  'a unit to stop': () => ({ kind: 'unit', name: 'old', activeState: 'inactive' }),
  'the output of a program': () => ({ kind: 'command', argv: ['cat', `${files}/one`], code: 0, stdout: 'absent' }),
  'an answer over HTTP': () => ({
    kind: 'http',
    url: `http://127.0.0.1:${port.busy}/`,
    statuses: [200],
    search: 'absent',
    verifyTls: true,
    timeoutMs: 1000,
  }),
  'a container': () => ({ kind: 'container', pod: 'none', container: '', stableMs: 0 }),
};

describe('a host on which one program', needs('a POSIX shell', shell !== undefined), () => {
  const answersWith = async (observation: Observation, path: string): Promise<unknown> => {
    if (shell === undefined) throw new Error('There is no shell');
    const { facts } = await observe(shell, [observation], { path });
    return factOf(facts, observation);
  };
  const path = `${tools}:/usr/sbin:/usr/bin:/sbin:/bin`;
  /** Returns the programs that an observation starts, which log their names. */
  const programsOf = async (observation: Observation): Promise<readonly string[]> => {
    const [watched, started] = [mkdtempSync(join(root, 'watched-')), join(root, 'started')];
    const words = compileObservations([observation]).steps.flatMap(({ script }) => script.match(/[a-z][\w-]*/g) ?? []);
    for (const word of new Set(words)) {
      const real = word === 'sh' ? undefined : locate(word);
      if (real !== undefined) install(watched, word, `echo ${word} >>${started}; exec ${real} "$@"`);
    }
    writeFileSync(started, '');
    await answersWith(observation, `${watched}:${path}`);
    return [...new Set(readFileSync(started, 'utf8').split('\n').filter(Boolean))];
  };
  /** Returns the answers with each kind of broken program, without access times, which change with every read. */
  const whenBroken = async (observation: Observation): Promise<ReadonlyMap<string, string>> => {
    const answers = new Map<string, string>();
    for (const program of await programsOf(observation)) {
      for (const [way, text] of Object.entries(ways)) {
        const folder = join(root, 'broken');
        rmSync(folder, { recursive: true, force: true });
        install(folder, program, text(program, locate(program) ?? program));
        const answer = await answersWith(observation, `${folder}:${path}`);
        if (answer !== undefined) answers.set(`${program} ${way}`, shown(answer));
      }
    }
    return answers;
  };

  it.for(Object.entries(questions))('is broken never gives another answer about %s', async ([, question], { skip }) => {
    const observation = question();
    skip(observation.kind === 'haproxy' && locate('socat') === undefined, 'it needs socat');
    const healthy = await answersWith(observation, path);
    expect(healthy).toBeDefined();
    const wrong = [...(await whenBroken(observation))].filter(
      ([, answer]) => answer !== shown(healthy) && !answer.includes('"error":'),
    );
    expect(wrong).toEqual([]);
  });

  it.each(Object.entries(conditions))('is broken never ends the wait for %s', async (_, condition) => {
    const observation = ask.wait(condition(), { timeoutMs: 0 });
    expect(await answersWith(observation, path)).toMatchObject({ met: false });
    const met = [...(await whenBroken(observation))].filter(([, answer]) => answer.includes('"met":true'));
    expect(met).toEqual([]);
  });
});

const shown = (answer: unknown): string =>
  JSON.stringify(answer, (key, value: unknown) => (key === 'atime' ? 0 : value));
