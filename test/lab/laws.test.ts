import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { stories } from '../k8s/stories/all.ts';
import { ranHlb } from '../rig/hlb.ts';
import { inventoryOf } from '../rig/inventory-of.ts';
import { labFor, noLabReason, type TestLab } from '../rig/lab.ts';
import { readLaws } from '../rig/laws.ts';
import { folder, type PlayOptions, type PlayRun, runPlay } from '../rig/run-play.ts';
import { selection, skipFor } from '../rig/selection.ts';

/** The laws of modules, on a real host; laws.yml says what they are. */

const reason = noLabReason();

/** A law that is left to a long story is listed as skipped, since `npm run test:system` does not check it. */
const laws = readLaws().flatMap((law) => {
  const { elsewhere, story } = law;
  if (selection.tier !== 'all' && stories.some(({ playbook, isLong }) => playbook === story && isLong))
    return { ...law, skip: `only "npm run test:all -- stories:${story}" applies this module` };
  return elsewhere === undefined && story === undefined ? law : [];
});
/** What comes of it in check mode, then for real, in check mode once more, and for real again. */
const outcomes = {
  converges: [['changed', 'unknown'], ['changed'], ['ok', 'skipped', 'unknown'], ['ok', 'skipped']],
  always: [['changed', 'unknown'], ['changed'], ['changed', 'unknown'], ['changed']],
  // What waits cannot say ahead whether its time will be enough.
  reads: [['ok', 'unknown'], ['ok'], ['ok', 'unknown'], ['ok']],
} as const;

/** The same bytes each time: another time of change in it would be a change. */
const archive = execFileSync('/bin/sh', ['-c', 'd=$(mktemp -d); echo y > $d/y; tar -C $d -cz .; rm -r $d']);

/** Makes a repository on the host with one package, since labs have no network. */
const repositoryScript = `set -e
mkdir -p /opt/repository/made/DEBIAN /opt/repository/made/usr/bin
cd /opt/repository
printf 'Package: hlb-demo\\nVersion: 1.0\\nArchitecture: all\\nMaintainer: demo <demo@example.org>\\nDescription: demo\\n' >made/DEBIAN/control
printf '#!/bin/sh\\n' >made/usr/bin/hlb-demo
dpkg-deb -b made hlb-demo.deb
{ cat made/DEBIAN/control; echo "Filename: ./hlb-demo.deb"; echo "Size: $(stat -c %s hlb-demo.deb)"; echo "SHA256: $(sha256sum hlb-demo.deb | cut -d' ' -f1)"; } >Packages
echo 'deb [trusted=yes] file:/opt/repository ./' >/etc/apt/sources.list.d/demo.list
apt-get -o Dir::Etc::SourceList=/etc/apt/sources.list.d/demo.list -o Dir::Etc::SourceParts=- update`;

describe('on a lab host', skipFor(reason), () => {
  let lab: TestLab;
  let server: Server;
  let url = '';
  const here = mkdtempSync(join(tmpdir(), 'hlb-laws-'));
  beforeAll(async () => {
    lab = await labFor('laws', { shape: { controlPlanes: 1, workers: 0 }, fresh: true });
    const gateway = lab.hosts[0]?.address.replace(/\.\d+$/, '.1') ?? '127.0.0.1';
    const content = 'fetched\n';
    const sums = `${createHash('sha256').update(content).digest('hex')}  file\n`;
    server = createServer((request, response) => response.end(request.url === '/SUMS' ? sums : content));
    await new Promise<void>((resolve) => server.listen(0, gateway, resolve));
    const address = server.address();
    if (typeof address !== 'object' || address === null) throw new Error('The server has no port');
    url = `http://${gateway}:${address.port}`;
    await lab.sh('cp1', 'mkdir -p /opt/laws');
  });
  afterAll(async () => {
    server.close();
    rmSync(here, { recursive: true });
    await lab.down();
  });

  const plays = join(import.meta.dirname, 'plays');
  const played = async (name: string, options: PlayOptions = {}): Promise<PlayRun> => {
    const files = folder({
      'site.yml': readFileSync(join(plays, `${name}.yml`), 'utf8'),
      inventory: inventoryOf(lab),
      'demo.conf.j2': 'port = {{ port }}\n',
    });
    try {
      return await runPlay(files.dir, options);
    } finally {
      files.remove();
    }
  };

  it('shows in check mode what an ordinary first run changes', async () => {
    await lab.sh('cp1', repositoryScript);
    const { story, events } = await played('first-run', { check: true, diff: true });
    const results = events.flatMap((event) => (event.type === 'host-result' ? [event] : []));
    const shown = results.filter(({ outcome, diffs }) => outcome === 'changed' && diffs.length > 0);
    expect(story).toHaveLength(16);
    expect(
      shown.length,
      results.map(({ outcome, note }) => `${outcome} ${note ?? ''}`).join('\n'),
    ).toBeGreaterThanOrEqual(12);
  });

  it.each([
    'scripts-of-init-d-start-at-boot',
    'a-unit-without-its-link-is-enabled-again',
    'options-of-fstab-hold-spaces',
    'a-crontab-that-cannot-be-read-is-kept',
  ])('holds: %s', async (name) => {
    const { outcome, story } = await played(name);
    expect(outcome.exitCode, story.join('\n')).toBe(0);
  });

  it('shows the servers of a balancer that binds its port twice', async () => {
    await played('a-balancer-with-two-bind-lines');
    const { stdout } = await ranHlb(['status', '--backends', '-i', lab.inventory, '-e', 'lb_placement=service']);
    expect(stdout).toMatch(/m1.*up/i);
  });

  /** Runs one task; its outcome, and what it said. */
  async function once(task: Readonly<Record<string, unknown>>, check: boolean): Promise<readonly [string, string]> {
    const play = [
      { hosts: 'cp1', gather_facts: false, vars: { server: url, here }, tasks: [{ name: 'law', ...task }] },
    ];
    const files = folder({
      'site.yml': stringify(play),
      inventory: inventoryOf(lab),
      't.j2': 'rendered {{ inventory_hostname }}\n',
      'tree/a': 'a\n',
      'tree/sub/b': 'b\n',
      'vars/law.yml': 'law: 1\n',
      'make.sh': '#!/bin/sh\ntouch "$1"\n',
    });
    try {
      writeFileSync(join(files.dir, 'a.tgz'), archive);
      const ran = await runPlay(files.dir, { check });
      const [result] = ran.results('law');
      return [result?.outcome ?? 'none', JSON.stringify(result?.failure ?? result?.result)];
    } finally {
      files.remove();
    }
  }

  for (const [index, { task, law, before, here: script, after, skip }] of laws.entries()) {
    const name = `${index + 1}: ${JSON.stringify(task)}`;
    it(name, skipFor(skip), async () => {
      if (script !== undefined) execFileSync('/bin/sh', ['-c', script], { cwd: here });
      if (before !== undefined) await lab.sh('cp1', before);
      for (const [step, allowed] of outcomes[law].entries()) {
        const place = script === undefined ? {} : { delegate_to: 'localhost' };
        const [outcome, said] = await once({ ...task, ...place }, step % 2 === 0);
        expect(allowed, `step ${step + 1}: ${said}`).toContain(outcome);
      }
      if (after !== undefined) await lab.sh('cp1', after);
    });
  }
});
