import type { Diff } from '../../core/events.ts';
import { type Data, type DataObject, fromData, isDataList, isDataObject } from '../../core/value.ts';
import { dumpJson } from '../../language/python/json.ts';
import { connectionVariables } from '../connection/connection-variables.ts';
import type { Call, CallResult } from './call.ts';

/** Takes from the result of a bridged module what a plan says for the others: the diffs, the facts, and a skip. */
export function withReported(finished: CallResult, { task, context }: Call): CallResult {
  const { diff, ansible_facts: facts, skipped, msg } = finished.result;
  if (finished.outcome === 'failed') return { ...finished, diffs: [] };
  if (skipped === true)
    return { ...finished, outcome: 'skipped', diffs: [], ...(typeof msg === 'string' ? { note: msg } : {}) };
  const isShown = context.diff && finished.outcome === 'changed';
  const listed = isShown ? (isDataList(diff) ? diff : [diff]).filter(isDataObject) : [];
  return {
    ...finished,
    diffs: listed.flatMap((one) => diffsIn(one, task.action)),
    effects: isDataObject(facts) ? [{ kind: 'set-facts', facts: harmless(facts), as: 'named_facts' }] : [],
  };
}

function diffsIn({ before, after, prepared, before_header, after_header }: DataObject, action: string): Diff[] {
  const header = after_header ?? before_header;
  const subject = typeof header === 'string' ? header : action;
  const sides = { before: textOf(before), after: textOf(after) };
  return [
    ...(sides.before === sides.after ? [] : [{ subject, ...sides }]),
    ...(typeof prepared === 'string' && prepared !== '' ? [{ subject, before: '', after: prepared }] : []),
  ];
}

function textOf(side: Data | undefined): string {
  if (side === undefined || side === null) return '';
  if (typeof side === 'string') return side;
  return `${dumpJson(fromData(side), { indent: '    ', sortKeys: true, itemSeparator: ',' })}\n`;
}

const steering = /^(hlb_|ansible_(ssh_(?!host_key_)|become|shell_|\w+_interpreter$))/;

/**
 * As in Ansible, a host must not decide how it is reached: with `ansible_connection: local`, the next task would run on
 * the controller.
 */
function harmless(facts: DataObject): DataObject {
  const connection = new Set<string>(Object.values(connectionVariables).flatMap(({ names }) => names));
  return Object.fromEntries(Object.entries(facts).filter(([name]) => !connection.has(name) && !steering.test(name)));
}
