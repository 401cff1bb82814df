import { posix } from 'node:path';
import { z } from 'zod';
import { perObject } from '../../core/memo.ts';
import type { Content } from '../../host/change.ts';
import { contentOf, hashOf } from '../../host/content.ts';
import {
  type AttributeParams,
  attributeParamsOfCopies,
  attributeReturns,
  attributesOf,
  identityQueries,
  newAttributes,
  newDirectoryMode,
} from '../lib/attributes.ts';
import { type HostCopy, hostCopyFields, hostCopyQueries, planHostCopy } from './copy/copy-on-host.ts';
import { planTree, treeFields, type TreeSpec, treeQueries } from './copy/copy-tree.ts';
import { withFileFlags } from '../lib/file-flags.ts';
import { defineModule } from '../contract/define.ts';
import { type Destination, destinationPath, destinationQueries, targetQuery } from '../lib/destination.ts';
import { dumpJson } from '../../language/python/json.ts';
import { str } from '../../language/python/repr.ts';
import { fromData, isList, isMapping } from '../../core/value.ts';
import type { Inputs, Need } from '../contract/need.ts';
import { bool, json, modeOrSwitch, optional, path, required, text, withDefault } from '../contract/params.ts';
import { refuse } from '../contract/plan.ts';
import { backupFields, checksumFields, type FileSpec, fileFields, planFile } from '../lib/put-file.ts';

const params = z
  .strictObject({
    src: optional(
      path(),
      'File or folder of the controller (of the host with `remote_src`); with a slash at the end, only the contents of the folder',
    ),
    content: optional(json(), 'Content of the file, instead of `src`; a mapping or list is written as JSON'),
    dest: required(
      path(),
      'Destination; if it ends with a slash or is a directory, the file is copied into it and keeps its name',
    ),
    backup: withDefault(bool(), false, 'Keep the old file beside the new one'),
    force: withDefault(bool(), true, 'Replace an existing file', { aliases: ['thirsty'] }),
    validate: optional(text(), 'Command that must accept the new file before it replaces the old one; %s is its path'),
    directory_mode: optional(
      modeOrSwitch(),
      'Permission bits of the directories that are made; `true` and `false` have no effect',
    ),
    remote_src: withDefault(bool(), false, 'The source is on the host'),
    follow: withDefault(bool(), false, 'Write through a symlink at `dest` rather than replace it'),
    local_follow: withDefault(bool(), true, 'Follow symlinks in the source folder of the controller'),
    checksum: optional(text(), 'SHA-1 that the source must have'),
    decrypt: withDefault(bool(), true, 'Decrypt a source that is an Ansible Vault file'),
    ...attributeParamsOfCopies,
  })
  .superRefine((p, context) => {
    const issue = (message: string, field: string): void =>
      context.addIssue({ code: 'custom', message, path: [field] });
    if (p.src === undefined && p.content === undefined) issue('Either "src" or "content" is required', 'src');
    if (p.src !== undefined && p.content !== undefined)
      issue('Only one of "src" and "content" can be given', 'content');
    if (p.content !== undefined && p.dest.endsWith('/'))
      issue('"content" needs a file, and "dest" is a directory', 'dest');
    if (p.remote_src && p.src !== undefined && (p.follow || p.validate !== undefined)) {
      issue('"follow" and "validate" are not supported with "remote_src"', p.follow ? 'follow' : 'validate');
    }
  });

type Params = z.output<typeof params>;

function textOfContent(content: NonNullable<Params['content']>): string {
  const value = fromData(content);
  return isMapping(value) || isList(value) ? dumpJson(value) : str(value);
}

const needOf = perObject((p: Params): Need & { kind: 'tree' } => ({
  kind: 'tree',
  src: p.src ?? '',
  ...(p.decrypt ? {} : { decrypt: false }),
  ...(p.local_follow ? {} : { followLinks: false }),
  ...(p.checksum === undefined ? {} : { checksums: true }),
}));

/** `mode` applies only to files. */
function directoryAttributes(p: Params): AttributeParams {
  return { ...attributesOf(p), mode: p.directory_mode };
}

/** The copy to make, depending on the type of the source. */
type Work =
  | { readonly kind: 'file'; readonly to: Destination; readonly source: Source }
  | { readonly kind: 'tree'; readonly spec: TreeSpec }
  | { readonly kind: 'host'; readonly copy: HostCopy };

interface Source {
  readonly content: Content;
  readonly mode?: number;
  readonly sha1?: string | undefined;
  readonly md5?: string | undefined;
  readonly path?: string;
}

/** Returns the source for `content`. Hashes it once, although every function of the module needs it, for each host. */
const sourceOf = perObject((p: Params): Source => {
  const text = textOfContent(p.content ?? '');
  return { content: contentOf(text), sha1: hashOf('sha1', text), md5: hashOf('md5', text) };
});

function workOf(p: Params, inputs: Inputs): Work {
  if (p.content !== undefined)
    return { kind: 'file', to: { dest: p.dest, name: undefined, follow: p.follow }, source: sourceOf(p) };
  const src = p.src ?? '';
  const attributes = attributesOf(p);
  const directory = directoryAttributes(p);
  if (p.remote_src) {
    const { dest, backup, force, checksum } = p;
    return { kind: 'host', copy: { src, dest, attributes, directory, backup, force, checksum } };
  }
  const tree = inputs(needOf(p));
  const single = tree.isDirectory ? undefined : tree.files[0];
  if (single !== undefined) {
    return { kind: 'file', to: { dest: p.dest, name: posix.basename(src), follow: p.follow }, source: single };
  }
  const root = src.endsWith('/') ? p.dest : posix.join(p.dest, posix.basename(src));
  const { backup, validate, follow, force } = p;
  return { kind: 'tree', spec: { tree, root, attributes, directory, file: { backup, validate, follow, force } } };
}

function specOf(p: Params, source: Source, path: string): FileSpec {
  const attributes = attributesOf(p);
  const { backup, validate, follow, force } = p;
  return { path, content: source.content, attributes, sourceMode: source.mode, backup, validate, follow, force };
}

const module = defineModule({
  name: 'copy',
  aliases: ['ansible.builtin.copy', 'ansible.legacy.copy'],
  summary: 'Copies a file, a folder or given content to the host',
  examples: [
    'copy:\n  src: haproxy.cfg\n  dest: /etc/haproxy/haproxy.cfg\n  mode: "0644"\n  validate: haproxy -c -f %s',
    'copy:\n  content: |\n    br_netfilter\n    overlay\n  dest: /etc/modules-load.d/kubernetes.conf',
    'copy:\n  src: /etc/kubernetes/admin.conf\n  dest: /root/.kube/config\n  remote_src: true\n  mode: "0600"',
  ],
  params,
  returns: z.object({
    dest: z.string().meta({ description: 'Path of the copied file or directory' }),
    src: z.string().optional().meta({ description: 'Path of the source' }),
    checksum: z
      .string()
      .optional()
      .meta({ description: 'SHA-1 of the file; with `remote_src` only if it was asked for' }),
    md5sum: z.string().optional().meta({ description: 'MD5 of the file; not with `remote_src`' }),
    backup_file: z.string().optional().meta({ description: 'Path of the backup of the old file' }),
    ...attributeReturns,
  }),
  convergence: () => 'converges',
  needs: (p) => (p.src === undefined || p.remote_src ? [] : [needOf(p)]),
  observe: (p, seen, inputs) => {
    const work = workOf(p, inputs);
    const identities = identityQueries(p);
    switch (work.kind) {
      case 'file':
        return [...destinationQueries(work.to, seen), ...identities];
      case 'tree':
        return [...treeQueries(work.spec), ...identities];
      case 'host':
      default:
        return [...hostCopyQueries(work.copy, seen), ...identities];
    }
  },
  plan: (p, seen, inputs, context) => {
    const work = workOf(p, inputs);
    if (work.kind === 'tree') return planTree(work.spec, seen, context);
    if (work.kind === 'host') return planHostCopy(work.copy, seen, context);
    if (p.checksum !== undefined && p.checksum !== work.source.sha1) {
      return refuse(`The source has the checksum ${work.source.sha1 ?? ''}, expected ${p.checksum}`);
    }
    const path = destinationPath(work.to, seen);
    const fact = seen(targetQuery(path, p.follow));
    const above = newAttributes(directoryAttributes(p), newDirectoryMode(seen), true);
    const parents = p.dest.endsWith('/') ? above : undefined;
    return planFile(specOf(p, work.source, path), fact, seen, context, parents);
  },
  result: (p, seen, _plan, done, inputs) => {
    const work = workOf(p, inputs);
    if (work.kind === 'tree') return treeFields(work.spec, p.dest);
    if (work.kind === 'host') return { ...hostCopyFields(work.copy, seen), ...backupFields(done) };
    const path = destinationPath(work.to, seen);
    const fact = seen.maybe(targetQuery(path, p.follow));
    if (fact === undefined) return { dest: path };
    return {
      dest: path,
      ...(work.source.path === undefined ? {} : { src: work.source.path }),
      ...checksumFields(work.source),
      ...fileFields(specOf(p, work.source, path), fact, seen),
      ...backupFields(done),
    };
  },
  fuses: true,
});

export default withFileFlags(module);
