import { oneSlipAway } from './near.ts';
import type { Location } from './source.ts';

/** `layer/kebab-name`, such as `playbook/unknown-module`. Stable: a code never gets another meaning. */
export type Code = `${string}/${string}`;

/** An error or warning about the input. Reported before any connection is opened. */
export interface Diagnostic {
  readonly code: Code;
  readonly severity: 'error' | 'warning';
  /** The found and the expected input, in sentence case without a trailing period. */
  readonly message: string;
  readonly at?: Location;
  readonly related?: readonly { readonly message: string; readonly at: Location }[];
  /** The next step for the user, such as `Did you mean "template"?` */
  readonly help?: string;
  /** Set on a warning about something that fails a host that gets there, if no host certainly does. */
  readonly conditional?: true;
}

/** The explanation of a code. Each layer has its own table in `codes.ts`; `hlb explain CODE` prints the entry. */
export interface CodeEntry {
  readonly title: string;
  /** Why it is an error and how to fix it, in one paragraph. */
  readonly explanation: string;
}
export type CodeTable = Readonly<Record<Code, CodeEntry>>;

export function hasErrors(diagnostics: readonly Diagnostic[]): boolean {
  return diagnostics.some((diagnostic) => diagnostic.severity === 'error');
}

/** Makes an error of a duplicate key, which Ansible runs with a wrong result. Work on a cluster does not start with one. */
export function strictly(diagnostic: Diagnostic): Diagnostic {
  return diagnostic.code === 'yaml/duplicate-key' ? { ...diagnostic, severity: 'error' } : diagnostic;
}

/** Returns an error as the warning that it is while no host certainly gets there. */
export function ifReached(diagnostic: Diagnostic): Diagnostic {
  return diagnostic.severity === 'error' ? { ...diagnostic, severity: 'warning', conditional: true } : diagnostic;
}

/** Returns true if a name in the message or at the place is one typing error away from the name that the help suggests. */
export function isSlip({ message, help = '', at }: Pick<Diagnostic, 'message' | 'help' | 'at'>): boolean {
  const [, meant] = /^Did you mean "([^"]+)"/.exec(help) ?? [];
  if (meant === undefined) return false;
  const quoted = [...message.matchAll(/"([^"]+)"/g)].map(([, name = '']) => name);
  // The message about a choice lists the right words, and its place has the wrong one.
  const written = at?.source.text.slice(at.start, at.end).replace(/^['"]|['"]$/g, '') ?? '';
  const names = [...(quoted.includes(meant) ? [] : quoted), written];
  // A suggestion leaves out the collection of a plugin, and the folder of a file.
  const forms = names.flatMap((name) => [name, name.replace(/^.*\./, ''), name.replace(/^.*\//, '')]);
  return oneSlipAway(meant, forms, 2) !== undefined;
}
