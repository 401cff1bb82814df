import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { file, group, identity, user } from '../../host/ask.ts';
import type { Attributes } from '../../host/change.ts';
import type { FileFact, Observation } from '../../host/observation.ts';
import type { Seen } from '../contract/define.ts';
import { type ModeSpec, modeText, resolveMode } from '../contract/mode.ts';
import { bool, mode, optional, text, withDefault } from '../contract/params.ts';

export type PresentFile = Extract<FileFact, { exists: true }>;

/** Returns the default permission bits of a new file. */
export function newFileMode(seen: Seen): number {
  return 0o666 & ~umaskOf(seen);
}

export function newDirectoryMode(seen: Seen): number {
  return 0o777 & ~umaskOf(seen);
}

function umaskOf(seen: Seen): number {
  return seen.maybe(identity())?.umask ?? 0o022;
}

const contextHelp = 'Part of the SELinux context; ignored on a host without SELinux, refused on one with it';

/** The parameters `mode`, `owner` and `group` of every module that writes files. */
export const attributeParams = {
  mode: optional(mode(), 'Permission bits: octal text such as "0644", or symbolic such as "u=rw,g=r,o="'),
  owner: optional(text(), 'Name or number of the user that owns it'),
  group: optional(text(), 'Name or number of the group that owns it'),
  seuser: optional(text(), contextHelp),
  serole: optional(text(), contextHelp),
  setype: optional(text(), contextHelp),
  selevel: optional(text(), contextHelp),
  unsafe_writes: withDefault(
    bool(),
    false,
    'Write into a file that cannot be replaced in one step, such as /etc/hosts of a container; a reader may see half of it',
  ),
};

/** The same for modules with a source file whose mode they can preserve. */
export const attributeParamsOfCopies = {
  ...attributeParams,
  mode: optional(
    mode({ preserve: true }),
    'Permission bits: octal text such as "0644", symbolic such as "u=rw,g=r,o=", or "preserve" for the bits of the source',
  ),
};

/** Extracts the attributes from the parameters of a module. */
export function attributesOf(p: AttributeParams): AttributeParams {
  const { mode: bits, owner, group: ofGroup, seuser, serole, setype, selevel, unsafe_writes } = p;
  return { mode: bits, owner, group: ofGroup, seuser, serole, setype, selevel, unsafe_writes };
}

export interface AttributeParams {
  readonly mode: ModeSpec | undefined;
  readonly owner: string | undefined;
  readonly group: string | undefined;
  readonly seuser?: string | undefined;
  readonly serole?: string | undefined;
  readonly setype?: string | undefined;
  readonly selevel?: string | undefined;
  readonly unsafe_writes?: boolean | undefined;
}

/** This file exists only if SELinux is active. */
const selinux = file('/sys/fs/selinux/enforce');

function hasContext(p: AttributeParams): boolean {
  return [p.seuser, p.serole, p.setype, p.selevel].some((one) => one !== undefined);
}

/** The attributes of a file, for `returns`. */
export const attributeReturns = {
  mode: z.string().optional().meta({ description: 'Permission bits, such as "0644"' }),
  owner: z.string().optional().meta({ description: 'Name of the owner' }),
  group: z.string().optional().meta({ description: 'Name of the group' }),
  uid: z.int().optional().meta({ description: 'Number of the owner' }),
  gid: z.int().optional().meta({ description: 'Number of the group' }),
  size: z.int().optional().meta({ description: 'Bytes' }),
  state: z
    .string()
    .optional()
    .meta({ description: 'Type of the path: "file", "directory", "link", "hard" or "absent"' }),
};

const isNumber = (written: string): boolean => /^\d+$/.test(written);

/**
 * Returns the observations that determine the owner and group of a new file. Unknown names are detected before anything
 * is written.
 */
export function identityQueries(p: AttributeParams): readonly Observation[] {
  return [
    identity(),
    ...(hasContext(p) ? [selinux] : []),
    ...(p.owner !== undefined && needsLookup(p.owner) ? [user(p.owner)] : []),
    ...(p.group !== undefined && needsLookup(p.group) ? [group(p.group)] : []),
  ];
}

function needsLookup(name: string): boolean {
  return name !== 'root' && !isNumber(name);
}

/** Returns why the owner or group cannot be set; undefined if they can. */
export function identityProblem(p: AttributeParams, seen: Seen): string | undefined {
  if (hasContext(p) && seen(selinux).exists) return 'This host runs SELinux, whose contexts hlb does not set';
  if (p.owner !== undefined && needsLookup(p.owner) && !seen(user(p.owner)).exists) {
    return `chown failed: failed to look up user ${p.owner}`;
  }
  if (p.group !== undefined && needsLookup(p.group) && !seen(group(p.group)).exists) {
    return `chgrp failed: failed to look up group ${p.group}`;
  }
  return undefined;
}

/** Returns the requested attributes that an existing path does not have yet. */
export function differingAttributes(p: AttributeParams, fact: PresentFile, sourceMode?: number): Attributes {
  const wanted =
    p.mode === undefined ? undefined : resolveMode(p.mode, fact.mode, fact.type === 'directory', sourceMode);
  return {
    ...(wanted !== undefined && wanted !== fact.mode ? { mode: wanted } : {}),
    ...(p.owner !== undefined && p.owner !== fact.owner && p.owner !== String(fact.uid) ? { owner: p.owner } : {}),
    ...(p.group !== undefined && p.group !== fact.group && p.group !== String(fact.gid) ? { group: p.group } : {}),
  };
}

export function isEmpty(attributes: Attributes): boolean {
  return attributes.mode === undefined && attributes.owner === undefined && attributes.group === undefined;
}

/** Returns all requested attributes for a new path. A symbolic mode is applied to `base`. */
export function newAttributes(p: AttributeParams, base: number, isDirectory: boolean, sourceMode?: number): Attributes {
  return {
    ...(p.mode === undefined ? {} : { mode: resolveMode(p.mode, base, isDirectory, sourceMode) }),
    ...(p.owner === undefined ? {} : { owner: p.owner }),
    ...(p.group === undefined ? {} : { group: p.group }),
    ...(p.unsafe_writes === true ? { inPlace: true } : {}),
  };
}

/** Returns the result fields of a path as it will be after the plan. */
export function attributeFields(
  p: AttributeParams,
  fact: FileFact | undefined,
  seen: Seen,
  made: { readonly type: 'file' | 'directory' | 'link'; readonly size?: number; readonly sourceMode?: number },
): JsonObject {
  const present = fact?.exists === true ? fact : undefined;
  const kept = present !== undefined && present.type === made.type ? present : undefined;
  const isDirectory = made.type === 'directory';
  const fresh = made.type === 'link' ? 0o777 : isDirectory ? newDirectoryMode(seen) : newFileMode(seen);
  const base = kept?.mode ?? fresh;
  // The size of a directory that is yet to be created is unknown.
  const isMeasured = kept !== undefined && !(isDirectory && kept.predicted === true);
  const size = made.size ?? (isMeasured ? kept.size : undefined);
  return {
    state: made.type,
    // Unlike `stat`, these modules of Ansible put a zero before 1777 too.
    mode: modeText(p.mode === undefined ? base : resolveMode(p.mode, base, isDirectory, made.sourceMode)).replace(
      /^(?!0)/,
      '0',
    ),
    ...ownerFields(p.owner, kept, seen),
    ...groupFields(p.group, kept, fact, seen),
    ...(size === undefined ? {} : { size }),
  };
}

function ownerFields(asked: string | undefined, kept: PresentFile | undefined, seen: Seen): JsonObject {
  if (kept !== undefined && (asked === undefined || asked === kept.owner || asked === String(kept.uid))) {
    return { owner: kept.owner, uid: kept.uid };
  }
  if (asked === undefined) {
    const self = seen.maybe(identity());
    return self === undefined ? {} : { owner: self.owner, uid: self.uid };
  }
  if (asked === 'root') return { owner: asked, uid: 0 };
  if (isNumber(asked)) return { owner: asked, uid: Number(asked) };
  const found = seen.maybe(user(asked));
  return found?.exists === true ? { owner: asked, uid: found.uid } : { owner: asked };
}

function groupFields(
  asked: string | undefined,
  kept: PresentFile | undefined,
  fact: FileFact | undefined,
  seen: Seen,
): JsonObject {
  if (kept !== undefined && (asked === undefined || asked === kept.group || asked === String(kept.gid))) {
    return { group: kept.group, gid: kept.gid };
  }
  if (asked === undefined) {
    const parent = fact?.exists === false ? fact.parent : undefined;
    if (parent !== undefined && (parent.mode & 0o2000) !== 0) return { group: parent.group, gid: parent.gid };
    const self = seen.maybe(identity());
    return self === undefined ? {} : { group: self.group, gid: self.gid };
  }
  if (asked === 'root') return { group: asked, gid: 0 };
  if (isNumber(asked)) return { group: asked, gid: Number(asked) };
  const found = seen.maybe(group(asked));
  return found?.exists === true ? { group: asked, gid: found.gid } : { group: asked };
}
