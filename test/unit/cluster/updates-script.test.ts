import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { updatesReading } from '../../../src/cluster/machine/host/updates.ts';
import { readingContext } from '../../../src/cluster/model/reading.ts';
import type { Known } from '../../../src/host/facts.ts';
import { keyOf } from '../../../src/host/key.ts';
import type { CommandQuery } from '../../../src/host/observation.ts';
import { inputsOf } from '../../../src/modules/contract/need.ts';
import { seenIn } from '../../../src/modules/contract/seen.ts';
import { answer } from '../../../src/modules/testing/facts.ts';
import { folder } from '../../rig/run-play.ts';

const code = 'packages/unreachable-repository';

/** Stands in for apt-get and dnf. It knows the update of openssl only after `fetch`, which ends the update of the index. */
const program = (fetch: string): string => `#!/bin/sh
cd "$(dirname "$0")"
case " $* " in
*" update "* | *" makecache "*) printf '%s\\n' "$https_proxy" "$@" >fetched; echo progress; ${fetch} ;;
*" -s "*) echo 'Reading package lists...'; [ ! -e fetched ] || echo 'Inst openssl [1] (2 Debian)' ;;
*) [ ! -e fetched ] || echo '|openssl|2|baseos' ;;
esac
`;

/** Reads the updates with a real shell. `awk` lists the locks, so its stand-in hides those of this machine. */
function read(manager: string, fetch: string, allow: string[] = []) {
  const programs = { [manager]: program(fetch), awk: '#!/bin/sh\n', grep: '#!/bin/sh\nexit 2\n' };
  const { dir, remove } = folder(programs);
  onTestFinished(remove);
  for (const name of Object.keys(programs)) chmodSync(join(dir, name), 0o755);
  const ran = ({ argv: [first = '', ...words], env }: CommandQuery) => {
    const PATH = [dir, '/usr/bin', '/bin'].join(delimiter);
    const { status, stdout, stderr } = spawnSync(first, words, { env: { ...env, PATH }, encoding: 'utf8' });
    return { code: status, stdout, stderr };
  };
  const reading = updatesReading({ proxy_environment: { https_proxy: 'http://proxy.example:3128' } }, { allow }, true);
  const given = [inputsOf(new Map()), readingContext('w1', 0)] as const;
  const facts = new Map<string, Known>();
  for (let round = 0; round < 3; round += 1)
    for (const observation of reading.observe(seenIn(facts), ...given).filter((one) => !facts.has(keyOf(one)))) {
      const exists = observation.kind === 'file' && observation.path === `/usr/bin/${manager}`;
      const fact = observation.kind === 'command' ? ran(observation) : { exists };
      facts.set(keyOf(observation), { observation, fact: answer(observation, [{ ask: {}, fact }]) });
    }
  return { ...reading.read(seenIn(facts), ...given), fetched: readFileSync(join(dir, 'fetched'), 'utf8').split('\n') };
}

const fails = "echo 'Failed to fetch https://gone.example/' >&2; exit 100";

describe.each([
  ['apt-get', 'APT::Update::Error-Mode=any'],
  ['dnf', '--setopt=*.skip_if_unavailable=0'],
])('the script that updates the index with %s', (manager, strictness) => {
  it('runs before the listing, with its options and the proxy', () => {
    expect(read(manager, 'true')).toEqual({
      names: ['openssl'],
      findings: [],
      fetched: expect.arrayContaining(['http://proxy.example:3128', strictness]),
    });
  });

  it('turns a failure into an obstacle that quotes the error', () => {
    expect(read(manager, fails).findings).toMatchObject([
      { code, reason: 'Expected every package repository to answer, found: Failed to fetch https://gone.example/' },
    ]);
  });

  it('leaves the updates of the other repositories, and a finding that the allowance covers', () => {
    expect(read(manager, fails, [code])).toMatchObject({ names: ['openssl'], findings: [{ code, allow: code }] });
  });
});
