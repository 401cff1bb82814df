import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { setupHlb } from '../rig/hlb.ts';
import { chosenOf, expectResumed, leftIn, resumable } from '../rig/resumable.ts';
import { skipFor } from '../rig/selection.ts';
import { noSshd, type Sshd, startSshd } from '../rig/sshd.ts';
import { startTcpProxy } from '../rig/tcp-proxy.ts';

/** Runs a playbook on one host, and cuts the connection after a given number of answers. */
async function setup(sshd: Sshd, cutAfter?: number) {
  const cable = await startTcpProxy(sshd.port, cutAfter);
  const place = mkdtempSync(join(tmpdir(), 'hlb-cut-'));
  chmodSync(place, 0o777);
  onTestFinished(async () => {
    await cable[Symbol.asyncDispose]();
    rmSync(place, { recursive: true, force: true });
  });
  const host = [
    'w1 ansible_host=127.0.0.1',
    `ansible_port=${cable.port}`,
    `ansible_user=${sshd.user}`,
    `ansible_ssh_private_key_file=${sshd.keyFile}`,
    'ansible_ssh_common_args="-o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null"',
  ].join(' ');
  const rig = await setupHlb({ 'site.yml': resumable, hosts: `${host}\n` });
  const args = ['play', 'site.yml', '-i', 'hosts', '-e', `place=${place}`, '--view', 'lines'];
  return { cable, rig, args, left: () => leftIn(place, ['w1']) };
}

it('continues a run whose connection is cut after any answer of the host, with each command done once and no handler lost', {
  ...skipFor(noSshd),
  timeout: 1_800_000,
}, async () => {
  await using sshd = await startSshd({ config: ['MaxStartups 100'] });
  const undisturbed = await setup(sshd);
  const ran = await undisturbed.rig.hlb(undisturbed.args);
  expect(ran, ran.stdout + ran.stderr).toMatchObject({ code: 0 });
  const whole = undisturbed.left();
  const count = undisturbed.cable.answers();
  const chosen = chosenOf(count);
  let cuts = 0;
  for (const after of chosen) {
    const { cable, rig, args, left } = await setup(sshd, after);
    const cut = await rig.hlb(args);
    if (cable.answers() > after) cuts += 1;
    if (cut.code === 0) expect(left(), `cut after answer ${after}`).toEqual(whole);
    else await expectResumed(rig, args, left, whole, `cut after answer ${after}`);
  }
  // The number of answers varies a little, so a late cut may come after the end.
  expect(cuts).toBeGreaterThan(chosen.length / 2);
  process.stdout.write(`${cuts} of ${count} cuts survived\n`);
});
