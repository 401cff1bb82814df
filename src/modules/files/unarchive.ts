import { posix } from 'node:path';
import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { file, glob, identity } from '../../host/ask.ts';
import type { Change, Unpack } from '../../host/change.ts';
import { hashOf } from '../../host/content.ts';
import type { FileQuery, Observation } from '../../host/observation.ts';
import {
  type ArchiveSelection,
  compareQuery,
  handlerName,
  isZip,
  listQuery,
  namesOfListing,
  tarDiffers,
  zipEntries,
} from './unarchive/archive.ts';
import {
  attributeFields,
  attributeParams,
  attributeReturns,
  differingAttributes,
  identityProblem,
  identityQueries,
  isEmpty,
  newAttributes,
} from '../lib/attributes.ts';
import { removePath, writeFile } from '../contract/change.ts';
import { temporaryPath } from '../lib/destination.ts';
import { flagChanges, flagQueries, flagsParam } from '../lib/file-flags.ts';
import { type Context, defineModule, type Plan, type Seen } from '../contract/define.ts';
import type { Inputs, Need } from '../contract/need.ts';
import { bool, list, optional, path, required, text, withDefault } from '../contract/params.ts';
import { plan, planOr, refuse, staged } from '../contract/plan.ts';
import { setAttributes } from '../lib/put-file.ts';

const params = z
  .strictObject({
    src: required(path(), 'Archive on the controller; with `remote_src`, a path on the host or a URL'),
    dest: required(path(), 'Directory on the host to unpack it into'),
    remote_src: withDefault(bool(), false, 'The archive is on the host, or the host fetches it'),
    copy: optional(bool(), 'Older parameter with the opposite meaning of `remote_src`'),
    creates: optional(path(), 'Path; if it exists, nothing is unpacked'),
    list_files: withDefault(bool(), false, 'Return the names in the archive as `files`'),
    keep_newer: withDefault(bool(), false, 'Keep files that are newer than those in the archive'),
    exclude: withDefault(list(text()), [], 'Patterns of files not to unpack'),
    include: withDefault(list(text()), [], 'Paths to unpack; all when left out'),
    extra_opts: withDefault(list(text()), [], 'Options for tar or unzip'),
    validate_certs: withDefault(bool(), true, 'Verify the certificate of the server'),
    decrypt: withDefault(bool(), true, 'Decrypt a source that is an Ansible Vault file'),
    ...attributeParams,
    attributes: flagsParam,
  })
  .superRefine((p, context) => {
    if (isRemote(p) && isUrl(p.src) && !URL.canParse(p.src))
      context.addIssue({ code: 'custom', message: `Expected a URL, found "${p.src}"`, path: ['src'] });
    if (p.exclude.length > 0 && p.include.length > 0) {
      context.addIssue({
        code: 'custom',
        message: 'Only one of "include" and "exclude" can be given',
        path: ['include'],
      });
    }
  });

type Params = z.output<typeof params>;

function isRemote(p: Pick<Params, 'copy' | 'remote_src'>): boolean {
  return p.copy === undefined ? p.remote_src : !p.copy;
}

const isUrl = (src: string): boolean => src.includes('://');
const needOf = (p: Params): Need & { kind: 'file' } => ({
  kind: 'file',
  src: p.src,
  ...(p.decrypt ? {} : { decrypt: false }),
});

/** Returns the path of the archive on the host. Archives from elsewhere are stored in /var/tmp. */
function archiveOf(p: Params, inputs: Inputs, context: Context): string {
  if (isRemote(p) && !isUrl(p.src)) return p.src;
  const key = isRemote(p) ? hashOf('sha256', p.src) : inputs(needOf(p)).content.sha256;
  const name = posix.basename(isRemote(p) ? new URL(p.src).pathname : p.src);
  return temporaryPath(key, name, context);
}

function selectionOf(p: Params): ArchiveSelection {
  const newer = p.keep_newer && !isZip(p.src) ? ['--keep-newer-files'] : [];
  return { exclude: p.exclude, include: p.include, extra_opts: [...p.extra_opts, ...newer] };
}

const destQuery = (p: Params): FileQuery => file(p.dest, { follow: true });
const archiveQuery = (archive: string): FileQuery => file(archive, { follow: true });

/** Returns the observations that require the archive on the host. */
function archiveQueries(p: Params, archive: string, seen: Seen): readonly Observation[] {
  const comparison = compareQuery(archive, p.dest, selectionOf(p));
  const entries = isZip(archive) ? zipEntries(seen.maybe(comparison)?.stdout ?? '') : [];
  const paths = dresses(p) ? namesIn(p, archive, seen).map((name) => posix.join(p.dest, name)) : [];
  return [
    archiveQuery(archive),
    comparison,
    ...entries.map((entry) => file(posix.join(p.dest, entry.path))),
    ...(p.list_files || dresses(p) ? [listQuery(archive, selectionOf(p))] : []),
    ...paths.flatMap((one) => [file(one), ...flagQueries(one, p.attributes)]),
  ];
}

/** Reports whether the task sets attributes that may differ from those in the archive. */
function dresses(p: Params): boolean {
  return (p.mode ?? p.owner ?? p.group ?? p.attributes) !== undefined;
}

function namesIn(p: Params, archive: string, seen: Seen): readonly string[] {
  return namesOfListing(seen.maybe(listQuery(archive, selectionOf(p)))?.stdout ?? '');
}

/** Returns the changes for files that are already unpacked but have other attributes. */
function redress(p: Params, archive: string, seen: Seen): readonly Change[] {
  if (!dresses(p)) return [];
  return namesIn(p, archive, seen).flatMap((name): Change[] => {
    const path = posix.join(p.dest, name);
    const fact = seen(file(path));
    if (!fact.exists) return [];
    // The mode of a link would be that of the file behind it.
    const differing = differingAttributes(fact.type === 'link' ? { ...p, mode: undefined } : p, fact);
    const flags = p.attributes && fact.type !== 'link' ? flagChanges(path, p.attributes, seen) : [];
    return [...(isEmpty(differing) ? [] : [setAttributes(path, differing, false)]), ...flags];
  });
}

function differs(p: Params, archive: string, seen: Seen): boolean {
  const comparison = seen(compareQuery(archive, p.dest, selectionOf(p)));
  if (!isZip(archive)) {
    const asked = { owner: p.owner !== undefined, group: p.group !== undefined, mode: p.mode !== undefined };
    return tarDiffers(comparison, { ...asked, isRoot: seen(identity()).uid === 0 });
  }
  const entries = zipEntries(comparison.stdout);
  return (
    entries.length === 0 ||
    entries.some((entry) => {
      const fact = seen(file(posix.join(p.dest, entry.path)));
      return !fact.exists || (fact.type === 'file' && fact.size !== entry.size);
    })
  );
}

function planUnpack(p: Params, archive: string, seen: Seen, cleanup: readonly Change[]): Plan {
  if (!seen(archiveQuery(archive)).exists) return refuse(`Source '${p.src}' does not exist`);
  if (!differs(p, archive, seen)) {
    return planOr([...redress(p, archive, seen), ...cleanup], 'all files of the archive are already unpacked');
  }
  const unpack: Unpack = {
    kind: 'unpack',
    archive,
    into: p.dest,
    extraOptions: selectionOf(p).extra_opts,
    exclude: p.exclude,
    include: p.include,
  };
  // A symbolic mode and flags depend on each file, so they are planned after unpacking.
  if (p.mode?.kind === 'symbolic' || p.attributes) {
    return staged([unpack], {
      observe: (now) => archiveQueries(p, archive, now),
      plan: (now) => plan([...redress(p, archive, now), ...cleanup]),
    });
  }
  return plan([{ ...unpack, ...newAttributes(p, 0, false) }, ...cleanup]);
}

function whySkipped({ creates }: Params, seen: Seen): string | undefined {
  return creates !== undefined && seen(glob(creates)).matches.length > 0
    ? `skipped, since ${creates} exists`
    : undefined;
}

export default defineModule({
  name: 'unarchive',
  aliases: ['ansible.builtin.unarchive', 'ansible.legacy.unarchive'],
  summary: 'Unpacks an archive on the host',
  examples: [
    'unarchive:\n  src: https://github.com/containerd/containerd/releases/download/v2.0.0/containerd-2.0.0-linux-amd64.tar.gz\n  dest: /usr/local\n  remote_src: true\n  creates: /usr/local/bin/containerd',
    'unarchive:\n  src: cni-plugins.tgz\n  dest: /opt/cni/bin',
  ],
  params,
  returns: z.object({
    dest: z.string().meta({ description: 'The directory' }),
    src: z.string().meta({ description: 'Path of the archive on the host' }),
    handler: z.string().meta({ description: 'Kind of the archive, such as "TgzArchive"' }),
    files: z.array(z.string()).optional().meta({ description: 'With `list_files`: the names in the archive' }),
    ...attributeReturns,
  }),
  convergence: () => 'converges',
  needs: (p) => (isRemote(p) ? [] : [needOf(p)]),
  observe: (p, seen, inputs, context) => {
    const guard = p.creates === undefined ? [] : [glob(p.creates)];
    const isThere = isRemote(p) && !isUrl(p.src);
    return [
      ...guard,
      destQuery(p),
      ...identityQueries(p),
      ...(isThere ? archiveQueries(p, archiveOf(p, inputs, context), seen) : []),
    ];
  },
  plan: (p, seen, inputs, context) => {
    const why = whySkipped(p, seen);
    if (why !== undefined) return plan([], { why, skip: true });
    const dest = seen(destQuery(p));
    if (!dest.exists || dest.type !== 'directory') return refuse(`dest '${p.dest}' must be an existing dir`);
    const problem = context.check ? undefined : identityProblem(p, seen);
    if (problem !== undefined) return refuse(problem);
    const archive = archiveOf(p, inputs, context);
    if (isRemote(p) && !isUrl(p.src)) return planUnpack(p, archive, seen, []);
    const cleanup = [{ ...removePath(archive), quiet: true }];
    const bring: Change = isRemote(p)
      ? {
          kind: 'download',
          url: p.src,
          path: archive,
          headers: {},
          verifyTls: p.validate_certs,
          timeoutMs: 30_000,
          backup: false,
          mode: 0o600,
          quiet: true,
        }
      : writeFile(archive, inputs(needOf(p)).content, { mode: 0o600, quiet: true, temporary: true });
    return staged([bring], {
      observe: (now) => archiveQueries(p, archive, now),
      plan: (now) => planUnpack(p, archive, now, cleanup),
    });
  },
  result: (p, seen, _plan, _done, inputs, context): JsonObject => {
    const archive = archiveOf(p, inputs, context);
    const msg = whySkipped(p, seen);
    const fact = seen.maybe(destQuery(p));
    // The archive contains the directory itself if it was created from `.`.
    const isDressed = namesIn(p, archive, seen).some((name) => /^\.\/?$/.test(name));
    const shown = isDressed ? p : { mode: undefined, owner: undefined, group: undefined };
    return {
      ...(msg === undefined ? {} : { msg }),
      dest: p.dest,
      src: archive,
      handler: handlerName(archive),
      ...(p.list_files ? { files: [...namesIn(p, archive, seen)] } : {}),
      ...attributeFields(shown, fact, seen, { type: 'directory' }),
    };
  },
});
