import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { file, wait } from '../../host/ask.ts';
import type { Condition } from '../../host/condition.ts';
import type { FileQuery, WaitQuery } from '../../host/observation.ts';
import { textOf } from '../../core/bytes.ts';
import { attributeReturns } from '../lib/attributes.ts';
import { type Context, defineModule, type Seen } from '../contract/define.ts';
import { extendedRegex } from './wait_for/extended-regex.ts';
import { modeText } from '../contract/mode.ts';
import { choice, int, optional, path, text, withDefault } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';
import { regexOf } from '../../language/python/regex.ts';

const params = z
  .strictObject({
    host: withDefault(text(), '127.0.0.1', 'Name or address to connect to, seen from the host'),
    port: optional(int({ min: 1, max: 65535 }), 'TCP port'),
    path: optional(path(), 'Path on the host'),
    search_regex: optional(
      text(),
      'Regular expression of Python that must match a line of the file, or of the text from the port',
    ),
    state: withDefault(
      choice(['absent', 'drained', 'present', 'started', 'stopped']),
      'started',
      'What to wait for: a port that answers or a path that is there ("started", "present"), the opposite ("stopped", "absent"), or no connection left ("drained")',
    ),
    timeout: withDefault(int({ min: 0 }), 300, 'Seconds to wait at most'),
    delay: withDefault(int({ min: 0 }), 0, 'Seconds to wait before the first check'),
    sleep: withDefault(int({ min: 1 }), 1, 'Seconds between checks'),
    connect_timeout: withDefault(int({ min: 1 }), 5, 'Seconds for each try to connect'),
    msg: optional(text(), 'Message if the time limit is reached'),
  })
  .superRefine((p, context) => {
    const issue = (message: string, field: string): void =>
      context.addIssue({ code: 'custom', message, path: [field] });
    if (p.port !== undefined && p.path !== undefined) issue('Only one of "port" and "path" can be given', 'path');
    if (p.path !== undefined && (p.state === 'stopped' || p.state === 'drained')) {
      issue(`State "${p.state}" needs "port"`, 'state');
    }
    if (p.state === 'drained' && p.port === undefined && p.path === undefined)
      issue('State "drained" needs "port"', 'state');
    if (p.search_regex === undefined) return;
    if (p.path === undefined && p.port === undefined) issue('"search_regex" needs "port" or "path"', 'search_regex');
    const pattern = extendedRegex(p.search_regex);
    if (!pattern.ok) issue(pattern.error, 'search_regex');
  });

type Params = z.output<typeof params>;

function conditionOf(p: Params): Condition | undefined {
  if (p.path !== undefined) {
    const pattern = p.search_regex === undefined ? undefined : extendedRegex(p.search_regex);
    return {
      kind: 'path',
      path: p.path,
      present: isWanted(p),
      ...(pattern?.ok === true ? { search: pattern.value } : {}),
    };
  }
  if (p.port === undefined) return undefined;
  if (p.state === 'drained') return { kind: 'drained', port: p.port };
  const search = isWanted(p) && p.search_regex !== undefined ? extendedRegex(p.search_regex) : undefined;
  return {
    kind: 'tcp',
    host: p.host,
    port: p.port,
    open: isWanted(p),
    timeoutMs: (search === undefined ? p.connect_timeout : Math.max(p.connect_timeout, p.timeout)) * 1000,
    ...(search?.ok === true ? { search: search.value } : {}),
  };
}

function queryOf(p: Params): WaitQuery | undefined {
  const until = conditionOf(p);
  if (until === undefined) return undefined;
  return wait(until, { timeoutMs: p.timeout * 1000, delayMs: p.delay * 1000, intervalMs: p.sleep * 1000 });
}

const isWanted = ({ state }: Params): boolean => state === 'started' || state === 'present';

/** The content from which the groups of a pattern are taken after the wait. */
function contentQuery(p: Params): FileQuery | undefined {
  if (p.path === undefined || !isWanted(p) || p.search_regex?.includes('(') !== true) return undefined;
  return file(p.path, { follow: true, contentLimit: 1024 * 1024 });
}

function timeoutText(p: Params): string {
  if (p.msg !== undefined) return p.msg;
  if (p.path === undefined) {
    if (p.search_regex !== undefined && isWanted(p))
      return `Timeout when waiting for search string ${p.search_regex} in ${p.host}:${p.port ?? ''}`;
    const what = p.state === 'drained' ? ' to drain' : p.state === 'stopped' || p.state === 'absent' ? ' to stop.' : '';
    return `Timeout when waiting for ${p.host}:${p.port ?? ''}${what}`;
  }
  if (p.search_regex !== undefined) return `Timeout when waiting for search string ${p.search_regex} in ${p.path}`;
  return p.state === 'absent'
    ? `Timeout when waiting for ${p.path} to be absent.`
    : `Timeout when waiting for file ${p.path}`;
}

/** As in Ansible, only a file has groups, not what came from a port. */
function groupsOf(p: Params, seen: Seen): JsonObject {
  const query = contentQuery(p);
  const fact = query === undefined ? undefined : seen.maybe(query);
  const regex = regexOf(p.search_regex ?? '', { multiline: true });
  const match = fact?.exists === true ? regex.search(textOf(fact.content ?? new Uint8Array())) : undefined;
  if (match === undefined) return { match_groups: [], match_groupdict: {} };
  const group = (index: number): string | null => match.group(index) ?? null;
  return {
    match_groups: Array.from({ length: regex.groups }, (_, at) => group(at + 1)),
    match_groupdict: Object.fromEntries([...regex.names].map(([name, index]) => [name, group(index)])),
  };
}

/** As with every path in a result of Ansible, `state` is then what is there. */
function pathFields(p: Params, seen: Seen): JsonObject {
  const fact = p.path === undefined ? undefined : seen.maybe(file(p.path));
  if (fact?.exists !== true) return {};
  const { owner, group, uid, gid, size } = fact;
  const state =
    fact.type === 'file' && fact.links > 1 ? 'hard' : ['directory', 'link'].includes(fact.type) ? fact.type : 'file';
  return { state, mode: modeText(fact.mode), owner, group, uid, gid, size };
}

/** In check mode, checks only once, because the task that fulfils the condition may not have run. */
function asked(p: Params, { check }: Pick<Context, 'check'>): Params {
  return check ? { ...p, timeout: 0, delay: 0 } : p;
}

const { state: _, ...pathReturns } = attributeReturns;

export default defineModule({
  name: 'wait_for',
  aliases: ['ansible.builtin.wait_for', 'ansible.legacy.wait_for'],
  summary: 'Waits until a port accepts connections or a file exists',
  examples: ['wait_for:\n  port: 6443\n  timeout: 120', 'wait_for:\n  path: /var/lib/kubelet/config.yaml\n  delay: 2'],
  params,
  returns: z.object({
    elapsed: z.int().meta({ description: 'Seconds that it waited' }),
    state: z
      .string()
      .meta({ description: 'The state that was waited for; with `path`, what is there, such as "file"' }),
    port: z.int().nullable().meta({ description: 'The port' }),
    path: z.string().nullable().meta({ description: 'The path' }),
    search_regex: z.string().nullable().meta({ description: 'The expression' }),
    match_groups: z.array(z.string().nullable()).meta({ description: 'Groups of the match' }),
    match_groupdict: z.looseObject({}).meta({ description: 'Named groups of the match' }),
    ...pathReturns,
  }),
  convergence: () => 'reads',
  observe: (written, seen, _inputs, context) => {
    const p = asked(written, context);
    const query = queryOf(p);
    if (query === undefined) return [];
    if (p.path === undefined || seen.maybe(query)?.met !== true) return [query];
    const content = contentQuery(p);
    return [query, file(p.path), ...(content === undefined ? [] : [content])];
  },
  plan: (written, seen, _inputs, context) => {
    const p = asked(written, context);
    const query = queryOf(p);
    if (query === undefined) {
      return plan([], {
        effects: [{ kind: 'pause', ms: (p.delay + p.timeout) * 1000, echo: false }],
        why: 'waiting changes nothing',
      });
    }
    const fact = seen(query);
    if (fact.met) return plan([], { why: 'waiting changes nothing' });
    if (context.check)
      return plan([], { unknown: 'what it waits for may be created by a task that check mode does not run' });
    const last = fact.last.trim();
    return refuse(timeoutText(p), {
      ...(last === '' ? {} : { help: `Last seen: ${last}` }),
      result: { elapsed: Math.round(fact.elapsedMs / 1000) },
    });
  },
  result: (written, seen, _plan, _outcomes, _inputs, context) => {
    const p = asked(written, context);
    const query = queryOf(p);
    const fact = query === undefined ? undefined : seen.maybe(query);
    return {
      elapsed: fact === undefined ? p.delay + p.timeout : Math.round(fact.elapsedMs / 1000),
      state: p.state,
      port: p.port ?? null,
      path: p.path ?? null,
      search_regex: p.search_regex ?? null,
      ...groupsOf(p, seen),
      ...pathFields(p, seen),
    };
  },
});
