import { getOrAdd } from '../../core/memo.ts';
import type { Paint } from '../../core/paint.ts';
import { waitText } from '../../core/pause.ts';
import { placeText } from '../../core/source.ts';
import { wrapped } from '../../core/wrapped.ts';
import type { BlockingFailure } from '../../engine/rollout/blocking-failures.ts';
import type { BatchPreview, RolloutPreview } from '../../engine/rollout/dry-run.ts';
import type { Judged } from '../../engine/rollout/guards.ts';
import { counted } from '../../report/counted.ts';

/** Formats the preview of a rollout for a terminal. */
export function planText(rollout: RolloutPreview, paint: Paint): readonly string[] {
  if (rollout.hosts.length === 0) return [`${paint('bold', `PLAN [${rollout.name}]`)}  no host has anything to do`];
  const { pause } = rollout;
  const begin = rollout.begin.length === 0 ? [] : ['', 'before the first change', ...verdicts(rollout.begin, paint)];
  const lines = [
    `${paint('bold', `PLAN [${rollout.name}]`)}  ${counted(rollout.hosts.length, 'host')}  ${placeText(rollout.place)}`,
    `guards: ${rollout.guards.join(', ') || 'none, so only failed hosts would stop it'}; hosts that may fail: ${rollout.maxFailed}`,
    ...(pause === undefined
      ? []
      : [
          `pauses ${waitText(pause.wait)} after ${pause.after === 'each' ? 'each' : 'the first'} batch, if another one follows`,
        ]),
    ...begin,
    ...rollout.batches.flatMap((batch, index) => ['', ...batchLines(batch, index, paint)]),
    '',
    ...(rollout.refused ? refusalLines(rollout, paint) : blockingLines(rollout, paint)),
  ];
  return lines.flatMap((line) => wrapped(line, line.startsWith('  ') ? '    ' : '  ', paint));
}

function batchLines(batch: BatchPreview, index: number, paint: Paint): readonly string[] {
  const lists = batch.work.flatMap(({ host, lists: all }) =>
    all.length === 0 ? [] : [`  ${host} loads ${all.map(listText).join(', then ')}`],
  );
  const away = batch.work.flatMap(({ host, disrupts }) =>
    disrupts.length === 0 ? [] : [`  ${host} is without ${disrupts.map(awayText).join(' and ')} for a while`],
  );
  return [
    `${paint('bold', `batch ${index + 1}`)}: ${batch.hosts.join(', ')}`,
    ...(batch.note === undefined ? [] : [`  ${paint('yellow', batch.note)}`]),
    ...lists,
    ...away,
    ...verdicts(batch.judged, paint),
  ];
}

const listText = (list: readonly string[] | 'unknown'): string =>
  list === 'unknown' ? 'a list that cannot be known in advance' : list.join(', ');

/** Converts a value of `disrupts` to words for a sentence. */
function awayText(what: string): string {
  return (
    { api_server: 'its API server', etcd: 'its etcd', balancer: 'its balancer', node: 'all that runs on it' }[what] ??
    what
  );
}

function verdicts(judged: readonly Judged[], paint: Paint): readonly string[] {
  return judged.map(({ guard, verdict, message, help }) => {
    const word = verdict === 'pass' ? paint('green', 'passes') : paint('red', 'refuses');
    return `  ${guard} ${word}: ${message}${help === undefined || verdict === 'pass' ? '' : `. ${help}`}`;
  });
}

function refusalLines({ batches, untouched, earlierPlays = [] }: RolloutPreview, paint: Paint): readonly string[] {
  const done = batches.filter((one) => !one.refused).flatMap((one) => one.hosts);
  const where =
    done.length === 0 && earlierPlays.length === 0
      ? 'before the first change'
      : `before batch ${Math.max(1, batches.length)}`;
  return [
    paint('red', `It would be refused ${where}`),
    ...earlierPlays.map((name) => `  this play has run by then, and may have changed hosts: ${name}`),
    `  done by then: ${done.join(', ') || 'no host'}; not touched: ${untouched.join(', ')}`,
  ];
}

function blockingLines({ blockingFailures, batches }: RolloutPreview, paint: Paint): readonly string[] {
  if (blockingFailures.length === 0)
    return ['No single failure of an API server, a member of etcd or a host would stop it'];
  // Hosts whose failure would stop the rollout at the same batches and for the same guard share their lines.
  const groups = new Map<string, { readonly first: BlockingFailure; readonly hosts: string[] }>();
  for (const one of blockingFailures) {
    const key = JSON.stringify([one.failure.kind, one.batches, one.guard]);
    getOrAdd(groups, key, () => ({ first: one, hosts: [] })).hosts.push(one.failure.host);
  }
  const lines = [...groups.values()].flatMap(({ first, hosts }) => [
    `  ${failureText(first, hosts)}, ${momentText(first.batches, batches.length)}: ${first.guard} refuses: ${first.message}`,
    `    done by then: ${first.done.join(', ') || 'no host'}; not touched: ${first.untouched.join(', ')}`,
  ]);
  return [paint('yellow', 'Each of these failures would stop it:'), ...lines];
}

function failureText({ failure }: BlockingFailure, hosts: readonly string[]): string {
  const name = hosts.length === 1 ? hosts.join('') : `one of ${hosts.join(', ')}`;
  if (failure.kind === 'api-down') return `the API server of ${name} dies`;
  if (failure.kind === 'etcd-down') return `the etcd member of ${name} dies`;
  return `${name} cannot be asked`;
}

function momentText(indices: readonly number[], total: number): string {
  if (indices.length === total) return total === 1 ? 'before batch 1' : 'before any batch';
  const numbers = indices.map((index) => index + 1);
  return `before batch${numbers.length === 1 ? '' : 'es'} ${numbers.join(', ')}`;
}
