import { compareText } from '../../../core/diagnostic-order.ts';
import type { Diagnostic } from '../../../core/diagnostic.ts';
import type { Location } from '../../../core/source.ts';

/** The reason why a part of a tree would not run unchanged. */
export interface Reason {
  readonly kind: ReasonKind;
  /** The name of the module or similar, or the message if there is no name. */
  readonly subject: string;
  readonly help?: string;
  readonly at?: Location;
}

/**
 * `missing` is a file or role that is not in the tree, such as one that is downloaded before a run. `mistake` is an
 * error that Ansible reports too, possibly only during the run. `unchecked` is a file that only a run can find. All other kinds are features that hlb does not support.
 */
export type ReasonKind =
  | 'module'
  | 'parameter'
  | 'filter'
  | 'test'
  | 'lookup'
  | 'function'
  | 'loop'
  | 'keyword'
  | 'value'
  | 'collection'
  | 'plugin'
  | 'inventory'
  | 'setting'
  | 'fact'
  | 'unchecked'
  | 'missing'
  | 'mistake';

const kinds: Readonly<Record<string, ReasonKind>> = {
  'playbook/unknown-module': 'module',
  'playbook/unknown-default': 'module',
  'args/unknown-parameter': 'parameter',
  'expr/unknown-filter': 'filter',
  'expr/unknown-test': 'test',
  'expr/unknown-lookup': 'lookup',
  'expr/unknown-function': 'function',
  'playbook/unknown-loop': 'loop',
  'playbook/refused-keyword': 'keyword',
  'playbook/unknown-value': 'value',
  'playbook/unknown-role': 'missing',
  'playbook/file-not-found': 'missing',
  'playbook/unchecked-file': 'unchecked',
  'playbook/ungathered-fact': 'fact',
  'inventory/plugin': 'inventory',
  'vars/vault-locked': 'missing',
  'inventory/encrypted': 'missing',
};

/** Kinds whose message has the unknown name in quotes. Reasons of these kinds are equal if the names are. */
const named: ReadonlySet<ReasonKind> = new Set(['module', 'filter', 'test', 'lookup', 'function']);

export function reasonOf({ code, message, help, at }: Diagnostic): Reason {
  const isOfCollection = code === 'playbook/unknown-role' && message.includes('collection');
  const isGap = code === 'args/bad-value' && message.includes('not supported');
  const kind = isOfCollection ? 'collection' : isGap ? 'value' : (kinds[code] ?? 'mistake');
  const name = named.has(kind) ? /"([^"]+)"/.exec(message)?.[1] : undefined;
  return {
    kind,
    subject: name ?? message,
    ...(help === undefined ? {} : { help }),
    ...(at === undefined ? {} : { at }),
  };
}

/** Returns true if the reason is a feature that hlb does not support. */
export function isUnsupported(kind: ReasonKind): boolean {
  return kind !== 'missing' && kind !== 'mistake' && kind !== 'unchecked';
}

/** A reason with all its locations. */
export interface Counted extends Reason {
  readonly places: readonly Location[];
}

/** Groups equal reasons, the most frequent first. Each location counts once. */
export function countReasons(reasons: readonly Reason[]): readonly Counted[] {
  const found = new Map<string, Reason & { readonly places: Map<string, Location> }>();
  for (const reason of reasons) {
    const key = `${reason.kind} ${reason.subject}`;
    const before = found.get(key) ?? { ...reason, places: new Map<string, Location>() };
    found.set(key, before);
    if (reason.at !== undefined) before.places.set(`${reason.at.source.path} ${reason.at.start}`, reason.at);
  }
  return [...found.values()]
    .map((one) => ({ ...one, places: [...one.places.values()] }))
    .sort((a, b) => b.places.length - a.places.length || compareText(a.subject, b.subject));
}
