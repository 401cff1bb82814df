import { posix } from 'node:path';
import { z } from 'zod';
import { pathIn } from '../../core/path-in.ts';
import { file } from '../../host/ask.ts';
import type { FileQuery } from '../../host/observation.ts';
import { type Context, defineModule } from '../contract/define.ts';
import { largeFile } from '../contract/effect.ts';
import { bool, path, required, withDefault } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';

const params = z
  .strictObject({
    src: required(path(), 'File on the host'),
    dest: required(
      path(),
      'Folder on the controller, in which the file is saved as HOST/path/of/src; with `flat`, the path of the file',
    ),
    flat: withDefault(bool(), false, 'Write to `dest` itself, or into it if it ends with a slash'),
    validate_checksum: withDefault(bool(), true, 'Fail if the file changes while it is fetched'),
    fail_on_missing: withDefault(bool(), true, 'Fail if the host has no such file'),
  })
  .refine((p) => !p.src.endsWith('/'), {
    error: 'Expected a file, found a path that ends with a slash',
    path: ['src'],
  });

type Params = z.output<typeof params>;

const queryOf = (p: Params, { unread }: Context): FileQuery =>
  file(p.src, { follow: true, hashes: unread === true ? ['sha256'] : ['sha256', 'sha1', 'md5'] });

function localPath(p: Params, host: string): string | undefined {
  const own = pathIn(p.dest, host);
  if (!p.flat) return own && pathIn(own, p.src.replace(/^~/, ''));
  return p.dest.endsWith('/') ? pathIn(p.dest, posix.basename(p.src)) : p.dest;
}

export default defineModule({
  name: 'fetch',
  aliases: ['ansible.builtin.fetch', 'ansible.legacy.fetch'],
  summary: 'Copies a file from the host to the controller',
  examples: ['fetch:\n  src: /etc/kubernetes/admin.conf\n  dest: ./admin.conf\n  flat: true'],
  params,
  ignoresUnknown: true,
  returns: z.object({
    dest: z.string().optional().meta({ description: 'Path on the controller' }),
    file: z.string().optional().meta({ description: 'Path on the host' }),
    checksum: z.string().optional().meta({ description: 'SHA-1 of the file' }),
    remote_checksum: z.string().optional().meta({ description: 'SHA-1 of the file on the host' }),
    md5sum: z.string().optional().meta({ description: 'MD5 of the file' }),
  }),
  convergence: () => 'reads',
  observe: (p, _seen, _inputs, context) => [queryOf(p, context)],
  plan: (p, seen, _inputs, context) => {
    const fact = seen(queryOf(p, context));
    if (!fact.exists) {
      const reason = `the remote file does not exist, not transferring: ${p.src}`;
      return p.fail_on_missing ? refuse(reason) : plan([], { why: reason });
    }
    if (fact.type === 'directory')
      return refuse('remote file is a directory, fetch cannot work on directories', { result: { file: p.src } });
    if (fact.type !== 'file') {
      const reason = `remote file is a ${fact.type}, fetch only works on files: ${p.src}`;
      return p.fail_on_missing ? refuse(reason) : plan([], { why: reason });
    }
    const sha256 = fact.hashes.sha256;
    if (sha256 === undefined) return refuse(`remote file is not readable: ${p.src}`);
    const to = localPath(p, context.host);
    if (to === undefined)
      return refuse(`"${p.src}" would be saved outside the folder of ${context.host} in "${p.dest}"`, {
        help: 'Write "src" without "..", or name the file in "dest" with "flat: true"',
      });
    if (context.check) return plan([], { why: 'check mode brings nothing to the controller', skip: true });
    return plan([], {
      effects: [
        {
          kind: 'save-file',
          remotePath: p.src,
          localPath: to,
          sha256,
          ...(fact.size > largeFile ? { isLarge: true } : {}),
          ...(p.validate_checksum ? {} : { mayChange: true }),
        },
      ],
      why: 'nothing changes on the host',
    });
  },
  result: (p, seen, _plan, _done, _inputs, context) => {
    const fact = seen(queryOf(p, context));
    if (!fact.exists) return { file: p.src, msg: 'the remote file does not exist, not transferring, ignored' };
    if (fact.type !== 'file') return { file: p.src };
    const { sha1, md5 } = fact.hashes;
    const sums = sha1 === undefined ? {} : { checksum: sha1, remote_checksum: sha1, md5sum: md5 ?? '' };
    return { dest: localPath(p, context.host) ?? '', file: p.src, ...sums };
  },
});
