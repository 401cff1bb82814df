import type { Failure } from '../../core/failure.ts';
import { perKey } from '../../core/memo.ts';
import { ok, type Result } from '../../core/result.ts';
import { isList } from '../../core/value.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import { orderHosts } from '../../project/inventory/order.ts';
import { matchHosts } from '../../project/inventory/patterns.ts';
import type { Entry, Play } from '../../project/playbook/tree.ts';
import type { Variables } from '../../language/vars/term.ts';
import type { BatchContext, PlayContext, PlayEvaluator, RunContext } from '../context.ts';
import { type HostState, isActive } from '../host-state.ts';
import { templateFileNames } from '../controller/inputs.ts';
import { definitionsOf } from '../variables/definitions.ts';
import { createVarsFiles, loadPlayFiles, loadPrompts, loadVarsFiles } from '../variables/file-vars.ts';
import { playEvaluator } from '../variables/play-evaluator.ts';
import { createReads } from '../variables/reads.ts';
import { candidates } from '../controller/search.ts';
import { gatherTask } from './gathering.ts';
import { noteRoles } from './role-once.ts';
import { playSettings } from './settings.ts';

/** A play with its hosts and variables, before anything of it has run. */
export interface OpenPlay {
  readonly context: PlayContext;
  /** All hosts that the play's pattern and `--limit` select, in the play's `order`. */
  readonly ordered: readonly HostState[];
  readonly evaluate: PlayEvaluator;
}

/**
 * Finds the hosts of a play, asks its prompts and reads its files of variables. Returns undefined if no host is left.
 */
export async function openPlay(run: RunContext, play: Play): Promise<Result<OpenPlay | undefined, Failure>> {
  const { options } = run;
  const { clock, emit } = options;
  const alone = playEvaluator(run, play, []);
  const prompts = await loadPrompts(play, options, alone);
  if (!prompts.ok) return prompts;
  const answered = playEvaluator(run, play, prompts.value);
  const files = createVarsFiles(play, run);
  const bare = playEvaluator(run, play, [...prompts.value, ...(await loadPlayFiles(play, files, answered))]);
  const name = play.name === undefined ? undefined : await bare(play.name);
  const pattern = await bare(play.hosts);
  if (!pattern.ok) return pattern;
  const patterns = isList(pattern.value) ? pattern.value.map(toText) : [toText(pattern.value)];
  const text = patterns.join(',');
  const matched = matchHosts(patterns, run.inventory);
  const title = name?.ok === true ? toText(name.value) : text;
  for (const one of matched.diagnostics)
    emit({ type: 'warning', at: clock.now(), message: one.message, place: play.at });
  // A removal changes the other hosts too, and reads the names of its own from `ansible_limit`.
  const limit = play.operation?.removes === undefined ? options.limit : undefined;
  const allowed = matched.hosts.filter((host) => limit === undefined || limit.has(host));
  const settings = await playSettings(play, bare, options);
  if (!settings.ok) return settings;
  const ordered = orderHosts(allowed, settings.value.order, options.random).map(run.host);
  for (const host of ordered) {
    if (host.stopped?.kind === 'ended') host.stopped = undefined;
    if (host.uncertain?.until === 'play-end') host.uncertain = undefined;
  }
  const hosts = ordered.filter(isActive);
  const named = allowed.map(run.host);
  if (hosts.length === 0) {
    emit({
      type: 'play-skipped',
      at: clock.now(),
      name: title,
      reason: ordered.length === 0 ? 'no-hosts-matched' : 'no-hosts-left',
      place: play.at,
    });
    return ok(undefined);
  }
  const plays = run.options.playbooks.flatMap((playbook) => playbook.plays);
  const playId = run.nextId('play');
  emit({
    type: 'play-start',
    at: clock.now(),
    playId,
    name: title,
    hosts: hosts.map((host) => host.name),
    strategy: settings.value.strategy === 'linear' ? 'linear' : 'free',
    ...(run.subject && { ...run.subject, phase: plays.indexOf(play) + 1, phases: plays.length }),
    place: play.at,
  });
  const fileVars = new Map<string, readonly Variables[]>(hosts.map((host) => [host.name, prompts.value]));
  const templateNames: Parameters<typeof createReads>[1] = (task) => {
    const src = task.args.kind === 'mapping' ? task.args.entries.get('src') : undefined;
    // With its own delimiters, the template reads different names than a parse with the default ones finds.
    const isPlain =
      task.args.kind === 'mapping' && ![...task.args.entries.keys()].some((name) => name.endsWith('_string'));
    return src?.kind === 'constant' && isPlain
      ? templateFileNames(run.inputs, candidates({ play, run }, task, 'templates', toText(src.value)))
      : undefined;
  };
  const readsNow = perKey((_included: number) => createReads(definitionsOf(run, play, fileVars), templateNames));
  const context: PlayContext = {
    run,
    play,
    playId,
    name: title,
    settings: settings.value,
    named,
    added: new Set(),
    hosts,
    fileVars,
    reads: (task) => readsNow(run.includedVars.size)(task),
    dynamicHandlers: [],
    publicRoles: [],
    roleUses: new Map(),
    includedRoles: [],
  };
  for (const section of play.sections) noteRoles(context.roleUses, section.entries);
  for (const host of hosts) host.rolesRun.clear();
  const warnings = new Set<string>();
  for (const host of hosts) {
    const batch: BatchContext = { play: context, hosts, size: named.length };
    const loaded = await loadVarsFiles(host, batch, files, (message) => warnings.add(message));
    if (!loaded.ok) return loaded;
    fileVars.set(host.name, [...prompts.value, ...loaded.value]);
  }
  for (const message of warnings) run.options.emit({ type: 'warning', at: run.options.clock.now(), message });
  return ok({ context, ordered, evaluate: bare });
}

/** Returns the parts of a play; handlers are flushed after each part. */
export function partsOf(context: PlayContext): readonly (readonly Entry[])[] {
  const { play } = context;
  const of = (kind: string): readonly Entry[] =>
    play.sections.filter((one) => one.kind === kind).flatMap((one) => one.entries);
  const gather = gatherTask(context);
  const before = [...(gather === undefined ? [] : [gather]), ...of('pre_tasks')];
  const main = [...of('roles'), ...of('tasks')];
  const hasPreTasks = of('pre_tasks').length > 0;
  return hasPreTasks ? [before, main, of('post_tasks')] : [[...before, ...main], of('post_tasks')];
}
