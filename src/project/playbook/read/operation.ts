import { basename } from 'node:path';
import { faults } from '../../../cluster/model/finding-codes.ts';
import { covers } from '../../../cluster/operations/gate.ts';
import {
  dangers,
  hostChoices,
  joiningHosts,
  nodeGroups,
  plannerNames,
  stoppedParts,
  surveyScopes,
} from '../../../cluster/model/operation.ts';
import { didYouMean } from '../../../core/suggest.ts';
import type { YamlMapping, YamlNode } from '../../../language/yaml/node.ts';
import { parseYaml } from '../../../language/yaml/parse.ts';
import type { Loading } from '../loading.ts';
import type { DeclaredOperation, Entry, Play, Rolling } from '../tree.ts';
import { readVarsSchema } from './arguments/argument-spec.ts';
import { withDrains } from './drains.ts';
import { checkNames, fieldsOf } from './fields.ts';
import { readGuards, readRolling } from './rolling.ts';
import { namesOf, operationKeys } from './structures.ts';
import { literalBoolean, literalText, literalTexts, literalWord, wrongType } from './values.ts';

/** Reads the item `- operation:` of the playbook at `path`, and gives it to the plays that follow. */
export function withOperation(
  loading: Loading,
  item: YamlMapping,
  path: string,
  plays: readonly Play[],
): readonly Play[] {
  const node = checkNames(loading, fieldsOf(item), 'the first item of a playbook', ['operation']).get('operation');
  const own = node && readOperation(loading, node, path);
  if (own === undefined) return plays;
  if (own.planner !== undefined && plays[0] !== undefined && plays[0].at.source !== item.at.source)
    loading.report.error(
      'cluster/bad-value',
      item.at,
      'Expected a play of this file first, found an import, which would run before the planner',
    );
  // An import is a step of this operation, unless that would drop its typed confirmation or its rule for hosts.
  const isStep = ({ operation }: Play): boolean =>
    operation === undefined || (operation.hosts === 'any' && operation.danger !== 'irreversible');
  const inputs = new Map([...plays.flatMap((play) => [...(play.operation?.inputs ?? [])]), ...own.inputs]);
  const needsStackedEtcd = own.needsStackedEtcd || plays.some((play) => play.operation?.needsStackedEtcd === true);
  const ofSteps = [own.danger, ...plays.filter(isStep).map((play) => play.operation?.danger)];
  const danger = dangers.findLast((one) => ofSteps.includes(one)) ?? own.danger;
  const operation = { ...own, danger, inputs, needsStackedEtcd };
  return (own.stops === 'node' && own.planner === undefined ? withDrains(loading, plays) : plays).map((play) => {
    const varsSchema = { at: item.at, options: new Map([...inputs, ...(play.varsSchema?.options ?? [])]) };
    // The survey has read the hosts. The plays of an imported file keep their own default.
    const isOwn = play.at.source === item.at.source;
    const gatherFacts = play.gatherFacts ?? (isOwn ? { kind: 'constant', value: false, at: item.at } : undefined);
    return isStep(play)
      ? {
          declared: own,
          ...withPauses(loading, withGuards(loading, play, own), own),
          operation,
          varsSchema,
          gatherFacts,
        }
      : play;
  });
}

function readOperation(loading: Loading, node: YamlNode, path: string): DeclaredOperation | undefined {
  if (node.kind !== 'mapping') return wrongType(loading, node, 'operation', 'a mapping, such as {stops: node}');
  const fields = checkNames(loading, fieldsOf(node), 'operation', namesOf(operationKeys));
  const read = <T>(name: string, reader: (loading: Loading, node: YamlNode, name: string) => T): T | undefined => {
    const found = fields.get(name);
    return found && reader(loading, found, name);
  };
  const word = <Word extends string>(name: string, words: readonly Word[]): Word | undefined =>
    read(name, (...given) => literalWord(...given, words));
  const removes = word('removes', nodeGroups);
  return {
    name: basename(path),
    danger: word('danger', dangers) ?? 'disruptive',
    warning: read('warning', literalText) ?? '',
    hosts: removes === undefined ? (word('hosts', hostChoices) ?? 'any') : 'named',
    removes,
    planner: word('planner', plannerNames),
    stops: word('stops', stoppedParts),
    surveys: word('surveys', surveyScopes) ?? 'all',
    needsStackedEtcd: read('needs_stacked_etcd', literalBoolean) ?? false,
    joins: word('joins', joiningHosts),
    duringUpgrade: read('during_upgrade', literalBoolean) ?? false,
    savesBackup: read('saves_backup', literalBoolean) ?? false,
    needsOneCa: read('needs_one_ca', literalBoolean) ?? false,
    repairs: read('repairs', readCodes) ?? [],
    despite: read('despite', readCodes) ?? [],
    inputs: read('inputs', readVarsSchema)?.options ?? new Map(),
  };
}

function readCodes(loading: Loading, node: YamlNode, name: string): readonly string[] {
  const codes = Object.keys(faults);
  return literalTexts(loading, node, name).map(({ text, at }) => {
    if (!codes.some((code) => covers([text.replace(/^!/, '')], code)))
      loading.report.error('cluster/bad-value', at, `No fault has the code "${text}"`, didYouMean(text, codes));
    return text;
  });
}

const guardsOfApi = `
- api_backends: {allow_unknown: "{{ hlb_cluster.skipped_hosts }}", accept_downtime: "{{ hlb_cluster.accept_downtime }}"}
- etcd_quorum: {accept_downtime: "{{ hlb_cluster.accept_downtime }}"}`;
const guardOfWorkers = `
- nodes_ready: {max_unavailable: "{{ hlb_cluster.largest_worker_batch }}", ignore: "{{ hlb_cluster.skipped_nodes }}"}`;

function withGuards(loading: Loading, play: Play, { name, stops }: DeclaredOperation): Play {
  if (stops === undefined) return play;
  const { source, start, end } = play.hosts.at;
  // A worker that is not ready must not hold up the maintenance of the control planes.
  const mayHaveWorkers = !/(^["']?|&)control_plane["']?$/.test(source.text.slice(start, end));
  const text = guardsOfApi + (stops === 'node' && mayHaveWorkers ? guardOfWorkers : '');
  const guarded = <Holder extends { readonly rolling?: Rolling }>(holder: Holder): Holder => {
    if (holder.rolling?.guards.length !== 0) return holder;
    const { root } = parseYaml({ path: `(the guards of ${name})`, text });
    return { ...holder, rolling: { ...holder.rolling, guards: root === undefined ? [] : readGuards(loading, root) } };
  };
  const inside = (entries: readonly Entry[]): readonly Entry[] =>
    entries.map((one) => (one.kind === 'block' ? { ...guarded(one), entries: inside(one.entries) } : one));
  return { ...guarded(play), sections: play.sections.map((one) => ({ ...one, entries: inside(one.entries) })) };
}

const pauseOfSettings = `
pause: "{{ hlb_cluster.rollout_pause }}"
pause_after: "{{ hlb_cluster.rollout_pause_after }}"`;

/** Gives the pause of the settings to the outermost rollouts. An imported operation has decided that for itself. */
function withPauses(loading: Loading, play: Play, { name, stops }: DeclaredOperation): Play {
  if (stops === undefined || play.declared !== undefined) return play;
  const { root } = parseYaml({ path: `(the pause of ${name})`, text: pauseOfSettings });
  const operationPause = root && readRolling(loading, root).rolling;
  if (operationPause === undefined) return play;
  if (play.rolling !== undefined) return { ...play, rolling: { ...play.rolling, operationPause } };
  const inside = (entries: readonly Entry[]): readonly Entry[] =>
    entries.map((one) => {
      if (one.kind !== 'block') return one;
      return one.rolling === undefined
        ? { ...one, entries: inside(one.entries) }
        : { ...one, rolling: { ...one.rolling, operationPause } };
    });
  return { ...play, sections: play.sections.map((one) => ({ ...one, entries: inside(one.entries) })) };
}
