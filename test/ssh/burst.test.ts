import { describe, expect, it } from 'vitest';
import { busyOnce } from '../rig/clock.ts';
import { skipFor } from '../rig/selection.ts';
import { noSshd, startSshd } from '../rig/sshd.ts';
import { brief, open, runSteps, sessionOf, step, testTransport } from '../rig/transport.ts';

describe('a burst of connections', skipFor(noSshd), () => {
  it('lets 100 hosts in at one sshd with its own MaxStartups', async () => {
    await using sshd = await startSshd();
    const transport = testTransport();
    const names = Array.from({ length: 100 }, (_, index) => `host${index}`);
    const results = await Promise.all(
      names.map(async (name) => {
        const connected = await transport.connect(sshd.target({ name }), new AbortController().signal);
        if (!connected.ok) return connected.error.message;
        const [result] = await runSteps(await sessionOf(connected.value), [step(`echo ${name}`)]);
        return { text: brief(result), connection: connected.value };
      }),
    );
    expect(results.map((one) => (typeof one === 'string' ? one : one.text))).toEqual(
      names.map((name) => `0:${name}\n|`),
    );
    await Promise.all(results.map(async (one) => (typeof one === 'string' ? undefined : one.connection.close())));
  });

  it('succeeds although sshd drops most connections', async () => {
    await using sshd = await startSshd({ config: ['MaxStartups 2:60:6'] });
    // Three controllers: each keeps to a limit by itself.
    const results = await Promise.all(
      [1, 2, 3].flatMap(() => {
        const transport = testTransport({ connectAttempts: 30 });
        return Array.from({ length: 8 }, async () => transport.connect(sshd.target(), new AbortController().signal));
      }),
    );
    for (const result of results) if (result.ok) await result.value.close();
    expect(results.map((result) => (result.ok ? 'in' : result.error.message))).toEqual(results.map(() => 'in'));
    expect(sshd.log()).toMatch(/MaxStartups|drop connection/);
  });

  it.each(['ssh', 'openssh'] as const)(
    'does not count the time in which the controller is busy against a login by %s',
    async (connection) => {
      await using sshd = await startSshd();
      const target = sshd.target({ connection, connectTimeoutMs: 3000 });
      await using rig = await open(target, { clock: busyOnce(3500), connectAttempts: 1 });
      expect((await runSteps(await sessionOf(rig.connection), [step('echo in')])).map(brief)).toEqual(['0:in\n|']);
    },
  );

  it('opens more connections if sshd allows only one session for each', async () => {
    await using sshd = await startSshd({ config: ['MaxSessions 1'] });
    await using rig = await open(sshd.target());
    const file = `/tmp/hlb-one-session-${process.pid}`;
    const session = await sessionOf(rig.connection);
    expect(brief((await runSteps(session, [step(`echo x >${file}`)]))[0])).toBe('0:|');
    expect(await rig.connection.download(file)).toMatchObject({ ok: true, value: Buffer.from('x\n') });
    expect(brief((await runSteps(session, [step(`rm ${file}`)]))[0])).toBe('0:|');
  });
});
