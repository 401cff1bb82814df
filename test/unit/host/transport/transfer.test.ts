import { PassThrough } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { ok } from '../../../../src/core/result.ts';
import { download, type StartProgram } from '../../../../src/host/transport/transfer.ts';

/** Starts a program whose output and end have arrived together with its hello, as on a busy controller. */
const endedWith =
  (code: number, out: readonly string[], err: readonly string[]): StartProgram =>
  async () => {
    const [stdout, stderr] = [new PassThrough().pause(), new PassThrough().pause()];
    for (const chunk of out) stdout.write(chunk);
    for (const chunk of ['hlb-transfer\n', ...err]) stderr.write(chunk);
    const ended = Promise.resolve({ code });
    return ok({ stdin: new PassThrough(), stdout, stderr, ended, destroy: () => undefined, earlyStderr: '' });
  };

describe('a download whose program has ended before hlb reads its output', () => {
  it('has the reason of its failure', async () => {
    const start = endedWith(2, [], ['sh: 1: cannot open /etc/shadow: Permission denied\n']);
    expect(await download('web1', start, '/etc/shadow', undefined)).toMatchObject({
      error: { message: 'Cannot read "/etc/shadow" on "web1": Permission denied' },
    });
  });

  it('has the whole file', async () => {
    const start = endedWith(0, ['a', 'b'.repeat(30), 'chlb-trans', 'fer-ende', 'd'], []);
    expect(await download('web1', start, '/file', undefined)).toEqual(ok(Buffer.from(`a${'b'.repeat(30)}c`)));
  });

  it('fails if the connection was cut between the exit code and the last bytes', async () => {
    expect(await download('web1', endedWith(0, ['a', 'b'], []), '/file', undefined)).toMatchObject({
      error: { reason: 'connection-lost' },
    });
  });
});
