import { dirname } from 'node:path';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { type Location, placeText } from '../../core/source.ts';
import { isVariableName } from '../../language/vars/names.ts';
import { textsIn } from '../../language/vars/secrets.ts';
import type { Level, Term, Variable, Variables } from '../../language/vars/term.ts';
import { nameDiagnostics } from '../../language/vars/variables.ts';
import type { Decrypt } from '../../language/vars/vault.ts';
import { written } from '../../language/vars/written.ts';
import type { InventoryCode } from './codes.ts';
import { addChild, addGroup, addHost, type Draft, type DraftGroup } from './draft.ts';
import { admitsEntry, checkDepth, isPastLimit } from './size.ts';

/** Shared by all inventory readers: the draft that they extend, and the function that reports problems. */
export interface Reading {
  readonly draft: Draft;
  readonly report: (diagnostic: Diagnostic) => void;
  readonly decrypt: Decrypt | undefined;
  /** Called with every string of a file that is encrypted as a whole. */
  readonly onSecret: ((text: string) => void) | undefined;
  /** The location where each host is first named. */
  readonly places: Map<string, Location>;
  /** The absolute path of the file that is being read, or a list of hosts as given. */
  readonly file: string;
}

export function problem(reading: Reading, code: InventoryCode, message: string, at: Location, help?: string): void {
  reading.report({ code, severity: 'error', message, at, ...(help !== undefined && { help }) });
}

/** Returns the group with this name and creates it if it is missing. Reports invalid names. */
export function declareGroup(reading: Reading, name: string, at: Location): DraftGroup {
  if (!reading.draft.groups.has(name) && !isVariableName(name)) {
    const safe = name.replace(/[^A-Za-z0-9_]/g, '_');
    reading.report({
      code: 'inventory/group-name',
      severity: 'warning',
      message: `The group "${name}" cannot be written as a variable`,
      at,
      help: `Name it with letters, digits and "_", such as "${safe}", so that groups.${safe} works`,
    });
  }
  return addGroup(reading.draft, name);
}

/** Adds hosts to a group. The port is used only for new hosts. */
export function declareHosts(
  reading: Reading,
  names: readonly string[],
  group: string,
  port: number | undefined,
  at: Location,
): void {
  for (const name of names) {
    if (!admitsEntry(reading, name, at)) return;
    if (!reading.places.has(name)) reading.places.set(name, at);
    addHost(reading.draft, name, group, firstVariables(reading, name, port, at));
  }
}

function firstVariables(reading: Reading, name: string, port: number | undefined, at: Location): Variables {
  const constant = (value: string | bigint): Variable => hostVariable(name, { kind: 'constant', value, at });
  return new Map([
    ...(port === undefined ? [] : [['ansible_port', constant(BigInt(port))] as const]),
    ['inventory_file', constant(reading.file)],
    ['inventory_dir', constant(dirname(reading.file))],
  ]);
}

function hostVariable(name: string, term: Term): Variable {
  return { term, level: 'inventory-host', origin: `host ${name}` };
}

export function setHostVariable(reading: Reading, host: string, name: string, term: Term): void {
  if (!admitsEntry(reading, host, term.at)) return;
  reportSecrets(reading, term);
  const vars = reading.draft.hosts.get(host)?.vars;
  const before = vars?.get(name);
  if (before !== undefined && isOtherAddress(name, before.term, term)) {
    const message = `The host "${host}" already has a different "${name}" at ${placeText(before.term.at)}`;
    problem(reading, 'inventory/two-addresses', message, term.at, 'Give each machine its own name');
  }
  vars?.set(name, replacing(before, hostVariable(host, term)));
}

/** A later file may override an address on purpose. Within one file, two machines have got the same name. */
const isOtherAddress = (name: string, before: Term, term: Term): boolean =>
  ['ansible_host', 'ansible_ssh_host', 'node_address'].includes(name) &&
  before.at.source.path === term.at.source.path &&
  written(before) !== written(term);

const replacing = (replaces: Variable | undefined, variable: Variable): Variable =>
  replaces === undefined ? variable : { ...variable, replaces };

/** Sets a variable of a group. `ansible_group_priority` sets the group's priority instead. */
export function setGroupVariable(reading: Reading, group: DraftGroup, name: string, term: Term): void {
  reportSecrets(reading, term);
  if (name !== 'ansible_group_priority') {
    const level: Level = group.name === 'all' ? 'inventory-group-all' : 'inventory-group';
    group.vars.set(name, replacing(group.vars.get(name), { term, level, origin: `group ${group.name}` }));
    return;
  }
  const value = term.kind === 'constant' ? term.value : undefined;
  const number = typeof value === 'bigint' ? Number(value) : typeof value === 'string' ? integerOf(value) : undefined;
  if (number !== undefined) group.priority = number;
  else problem(reading, 'inventory/group-priority', 'Expected ansible_group_priority to be an integer', term.at);
}

export function reportName(reading: Reading, name: string, at: Location): void {
  for (const diagnostic of nameDiagnostics(name, 'inventory-host', at)) reading.report(diagnostic);
}

export function declareChild(reading: Reading, parent: string, child: string, at: Location): void {
  if (isPastLimit(reading)) return;
  if (addChild(reading.draft, parent, child)) return checkDepth(reading, parent, child, at);
  const message =
    parent === child
      ? `The group "${parent}" cannot be its own child`
      : `The group "${child}" cannot be a child of "${parent}", which is below it already`;
  problem(reading, 'inventory/group-cycle', message, at, 'Remove one of the two');
}

function reportSecrets({ onSecret }: Reading, term: Term): void {
  if (onSecret !== undefined) for (const text of textsIn(term)) onSecret(text);
}

function integerOf(text: string): number | undefined {
  return /^\s*[-+]?\d+\s*$/.test(text) ? Number(text) : undefined;
}
