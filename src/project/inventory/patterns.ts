import type { Diagnostic } from '../../core/diagnostic.ts';
import type { Location } from '../../core/source.ts';
import { didYouMean } from '../../core/suggest.ts';
import { isLocalhost } from './address.ts';
import type { InventoryCode } from './codes.ts';
import type { Inventory } from './model.ts';
import {
  inOrder,
  loneBracket,
  selectNames,
  type Subscripted,
  splitPattern,
  takeSubscript,
  withFiles,
} from './pattern-text.ts';
import { hostsOf } from './relations.ts';

export interface MatchedHosts {
  /** Hosts in the order in which the pattern finds them, without duplicates. */
  readonly hosts: readonly string[];
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Returns the hosts that match a pattern such as `web:&eu:!db`, `~web\d+`, `web[0:2]` or `@file`. A list is the union
 * of its patterns. Parts without a match cause a warning. See
 * https://docs.ansible.com/ansible/latest/inventory_guide/intro_patterns.html
 */
export function matchHosts(pattern: string | readonly string[], inventory: Inventory): MatchedHosts {
  return evaluate(pattern, inventory, 'warning');
}

/**
 * Returns the hosts that match `--limit`. A part without a match is an error, because the run would cover fewer hosts
 * than requested. The order of a play's hosts does not change.
 */
export function limitHosts(limit: string, inventory: Inventory): MatchedHosts {
  if (splitPattern(limit).length === 0) {
    // Usually an unset variable of a script, which must not mean all hosts.
    const { reportOn, diagnostics } = reporter(limit, 'error');
    reportOn({ start: 0, end: limit.length })('inventory/no-match', '--limit is empty', 'Leave it out for all hosts');
    return { hosts: [], diagnostics };
  }
  const matched = evaluate(limit, inventory, 'error');
  if (matched.hosts.length > 0 || matched.diagnostics.length > 0) return matched;
  const { reportOn, diagnostics } = reporter(limit, 'error');
  reportOn({ start: 0, end: limit.length })('inventory/no-match', `--limit "${limit}" leaves no host`);
  return { hosts: [], diagnostics };
}

/** Part of the pattern's text. */
type Span = Pick<Location, 'start' | 'end'>;

type Report = (code: InventoryCode, message: string, help?: string, severity?: Diagnostic['severity']) => void;

function evaluate(
  pattern: string | readonly string[],
  inventory: Inventory,
  severity: Diagnostic['severity'],
): MatchedHosts {
  const texts = typeof pattern === 'string' ? [pattern] : pattern;
  const whole = texts.join(',');
  const { reportOn, diagnostics } = reporter(whole, severity);
  const lone = inventory.hosts.has(whole) ? undefined : loneBracket(whole);
  if (lone !== undefined) {
    const { at, bracket } = lone;
    const message = `The "${bracket}" is not ${bracket === '[' ? 'closed' : 'opened'}`;
    const help = 'web[0] is the first host of the group "web", web[0:2] the first three';
    reportOn({ start: at, end: at + 1 })('inventory/pattern', message, help, 'error');
    return { hosts: [], diagnostics };
  }
  const parts = inOrder(
    withFiles(texts.flatMap(splitPattern), (part, message, help) =>
      reportOn(spanOf(part, whole))('inventory/pattern', message, help, 'error'),
    ),
  );
  let hosts = new Set<string>();
  for (const part of parts) {
    const found = matchPart(part, inventory, reportOn(spanOf(part, whole)));
    if (part.startsWith('!')) hosts = new Set([...hosts].filter((host) => !found.has(host)));
    else if (part.startsWith('&')) hosts = new Set([...hosts].filter((host) => found.has(host)));
    else for (const host of found) hosts.add(host);
  }
  return { hosts: [...hosts], diagnostics };
}

/** Finds a part in the whole pattern. A part that was read from a file has no place there. */
function spanOf(part: string, whole: string): Span {
  const isEdge = (character: string | undefined): boolean => character === undefined || /[,:\s]/.test(character);
  for (let start = whole.indexOf(part); start !== -1; start = whole.indexOf(part, start + 1)) {
    const end = start + part.length;
    if (isEdge(whole[start - 1]) && isEdge(whole[end])) return { start, end };
  }
  return { start: 0, end: whole.length };
}

function reporter(text: string, severity: Diagnostic['severity']) {
  const diagnostics: Diagnostic[] = [];
  const source = { path: severity === 'error' ? '--limit' : 'hosts', text };
  const reportOn =
    (span: Span): Report =>
    (code, message, help, kind = severity) => {
      diagnostics.push({ code, severity: kind, message, at: { source, ...span }, ...(help !== undefined && { help }) });
    };
  return { reportOn, diagnostics };
}

function matchPart(part: string, inventory: Inventory, report: Report): ReadonlySet<string> {
  // An exact host name always matches that host, even if it contains pattern characters.
  if (inventory.hosts.has(part)) return new Set([part]);
  const pattern = /^[&!]/.test(part) ? part.slice(1) : part;
  const taken = takeSubscript(pattern);
  if (taken.dashed) {
    report(
      'inventory/pattern-subscript',
      `"${pattern}" is read as "${pattern.replace(/-(?=[0-9]*\]$)/, ':')}"`,
      'Write [x:y], or use other names for single characters',
      'warning',
    );
  }
  return new Set(pick(find(taken.base, inventory, report), taken, pattern, report));
}

/**
 * Returns all hosts of the matching groups. Matching hosts are added if no group matches or if the pattern can match
 * several names.
 */
function find(pattern: string, inventory: Inventory, report: Report): readonly string[] {
  const groups = selectNames(pattern, inventory.groups.keys());
  const hosts = selectNames(pattern, inventory.hosts.keys());
  if (!groups.ok || !hosts.ok) {
    const problem = groups.ok ? hosts : groups;
    if (!problem.ok) report('inventory/pattern', problem.error.message, problem.error.help, 'error');
    return [];
  }
  const isWide = groups.value.length === 0 || /^~|[.?*[]/.test(pattern);
  const found = [...groups.value.flatMap((group) => hostsOf(inventory, group)), ...(isWide ? hosts.value : [])];
  if (found.length > 0) return found;
  if (isLocalhost(pattern)) return [[...inventory.hosts.keys()].find(isLocalhost) ?? pattern];
  if (groups.value.length === 0) reportNoMatch(pattern, inventory, report);
  return [];
}

function reportNoMatch(pattern: string, inventory: Inventory, report: Report): void {
  const names = [...inventory.groups.keys(), ...inventory.hosts.keys()];
  report('inventory/no-match', `No host or group matches "${pattern}"`, didYouMean(pattern, names));
}

/** Applies the subscript. As in Ansible, a host counts once for each matching group that contains it. */
function pick(
  hosts: readonly string[],
  { subscript }: Subscripted,
  pattern: string,
  report: Report,
): readonly string[] {
  if (subscript === undefined || hosts.length === 0) return hosts;
  const { from, to } = subscript;
  if (to !== undefined) return hosts.slice(from, to === 'end' ? undefined : to + 1);
  const host = hosts.at(from);
  if (host !== undefined) return [host];
  report(
    'inventory/pattern-subscript',
    `"${pattern}" asks for a position beyond the ${hosts.length} hosts`,
    undefined,
    'error',
  );
  return [];
}
