import {
  dangers,
  hostChoices,
  joiningHosts,
  nodeGroups,
  plannerNames,
  stoppedParts,
  surveyScopes,
} from '../../../cluster/model/operation.ts';
import { pausePoints } from '../../../core/pause.ts';
import type { KeywordType } from '../keywords.ts';

/** A key of the mapping that a keyword takes. */
export interface Key {
  readonly name: string;
  readonly type: KeywordType;
  readonly summary: string;
  /** The only texts allowed. */
  readonly values?: readonly string[];
}

function key(name: string, type: KeywordType, summary: string, values?: readonly string[]): Key {
  return { name, type, summary, ...(values === undefined ? {} : { values }) };
}

export function namesOf(keys: readonly Key[]): readonly string[] {
  return keys.map(({ name }) => name);
}

export const loopControlKeys: readonly Key[] = [
  key('loop_var', 'literal-text', 'The variable that holds the element; item by default.'),
  key('index_var', 'literal-text', 'A variable that counts the elements from 0.'),
  key('label', 'anything', 'What is shown of an element.'),
  key('pause', 'number', 'Seconds between two elements.'),
  key('extended', 'literal-boolean', 'Whether ansible_loop has first, last, length and neighbors.'),
  key('extended_allitems', 'literal-boolean', 'Whether ansible_loop then holds the whole list; on by default.'),
  key('parallel', 'literal-boolean', 'Whether elements that are delegated to different hosts run at the same time.'),
  key('break_when', 'conditions', 'Ends the loop after the element for which this holds.'),
];

export const rollingKeys: readonly Key[] = [
  key('when', 'conditions', 'Hosts for which this is false take no part in the rollout.'),
  key('batch', 'list', 'How many hosts make a batch: a number, a percentage, or a list of them.'),
  key('groups', 'anything', 'The order of the hosts: a list of mappings with a group, and optionally its own batch.'),
  key('zone', 'text', 'The zone of a host: the rollout goes zone by zone, and no batch has hosts of two zones.'),
  key('spread', 'text', 'A variable of which no two hosts of a batch have the same value, such as zone.'),
  key('max_failed', 'percentage', 'How many hosts of the whole rollout may fail; 0 by default.'),
  key('guard', 'list', 'Guards that are asked before each batch.'),
  key('pause', 'anything', 'How long to wait between batches: seconds, a text such as 2m, or confirm to ask.'),
  key(
    'pause_after',
    'text',
    'Whether the pause follows each batch, which is the default, or only the first.',
    pausePoints,
  ),
  key('on_failure', 'literal-text', 'Whether the batch that failed is left as it is or put back; stop by default.', [
    'stop',
    'rollback',
  ]),
];

export const operationKeys: readonly Key[] = [
  key(
    'danger',
    'literal-text',
    "disruptive, the default, asks y/N; irreversible asks for the cluster's name.",
    dangers,
  ),
  key('warning', 'literal-text', 'What the operator confirms.'),
  key('inputs', 'anything', 'The variables that -e may set besides settings, in the form of vars_schema.'),
  key('hosts', 'literal-text', 'named requires host names in --limit, and all refuses --limit.', hostChoices),
  key('removes', 'literal-text', 'The group from which the hosts of --limit are removed.', nodeGroups),
  key(
    'planner',
    'literal-text',
    'The built-in planner that sets hlb_plan and hlb_visit, and refuses before the first task.',
    plannerNames,
  ),
  key('stops', 'literal-text', 'What the rollouts stop. Those without "guard" get the guards for it.', stoppedParts),
  key('repairs', 'list', 'The codes of the faults that must be gone afterwards.'),
  key('despite', 'list', 'The faults that do not block it: all, codes, or parts such as etcd. ! marks an exception.'),
  key(
    'surveys',
    'literal-text',
    'With before, no survey follows the operation. With control_plane, the gate also reads no worker.',
    surveyScopes,
  ),
  key('joins', 'literal-text', 'The hosts that join. The gate refuses if a second cluster could result.', joiningHosts),
  key('during_upgrade', 'literal-boolean', 'Whether it may change the cluster while a reversible upgrade is open.'),
  key('needs_one_ca', 'literal-boolean', 'Whether it is refused during a rotation of the CA.'),
  key(
    'saves_backup',
    'literal-boolean',
    'Whether hlb first makes a key for backups, if it runs in a terminal and has none.',
  ),
  key('needs_stacked_etcd', 'literal-boolean', 'Whether a cluster with an external etcd is refused.'),
];

export const promptKeys: readonly Key[] = [
  key('name', 'literal-text', 'The variable.'),
  key('prompt', 'text', 'The question.'),
  key('default', 'anything', 'What an empty answer means.'),
  key('private', 'literal-boolean', 'Whether the answer is hidden while it is typed; on by default.'),
  key('confirm', 'literal-boolean', 'Whether it is asked for twice.'),
  key('unsafe', 'literal-boolean', 'Accepted for compatibility: an answer is never a template.'),
];

export const tasksInclusionKeys: readonly Key[] = [
  key('file', 'text', 'The file of tasks.'),
  key('apply', 'mapping', 'Keywords for each of its tasks; include_tasks only.'),
];

export const roleInclusionKeys: readonly Key[] = [
  key('name', 'text', 'The role.'),
  key('role', 'text', 'The same as name.'),
  key('tasks_from', 'text', 'The file of tasks; main by default.'),
  key('vars_from', 'text', 'The file of variables; main by default.'),
  key('defaults_from', 'text', 'The file of defaults; main by default.'),
  key('handlers_from', 'text', 'The file of handlers; main by default.'),
  key('apply', 'mapping', 'Keywords for each of its tasks; include_role only.'),
  key('public', 'boolean', 'Whether the rest of the play sees variables and defaults of the role.'),
  key('allow_duplicates', 'literal-boolean', 'Whether it runs again with the same parameters; on by default.'),
  key('rolespec_validate', 'literal-boolean', 'Whether arguments are compared with the role; they always are.'),
];
