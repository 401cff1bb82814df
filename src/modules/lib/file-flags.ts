import { z } from 'zod';
import { command, file } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import type { CommandQuery, Observation } from '../../host/observation.ts';
import { run } from '../contract/change.ts';
import type { Context, Module, Plan, Seen, Stage } from '../contract/define.ts';
import type { Inputs } from '../contract/need.ts';
import { optional, text } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';

/** The parameter `attributes`. */
export const flagsParam = optional(
  text().refine((flags) => /^[-+=]?[A-Za-z]*$/.test(flags), {
    error: 'Expected letters of chattr, such as "i", "+i" or "-i"',
  }),
  'Flags of the file system as for chattr: "+i" adds one, "-i" removes it, and "i" leaves no other',
  { aliases: ['attr'] },
);

const Asked = z.looseObject({ attributes: z.string().min(1), recurse: z.boolean().optional() });
const Named = z.looseObject({
  dest: z.string().nullish(),
  path: z.unknown().optional(),
  state: z.string().optional(),
});

const flagsQuery = (path: string): CommandQuery =>
  command(['lsattr', '-d', '--', path], { answers: 'any', expandsHome: true });

/** Returns what `withFlags` and `flagChanges` need to know. */
export function flagQueries(path: string, wanted: string | undefined): readonly Observation[] {
  return wanted ? [file(path), flagsQuery(path)] : [];
}

/** Flags that the file system sets itself, and that chattr cannot remove. */
const fixed = 'eEhINV';

/** Adds the parameter `attributes` to a module that writes one file or directory. */
export function withFileFlags(module: Module): Module {
  /** Returns the path that the plan leaves behind; undefined if it leaves none, or a link. */
  const pathOf = (p: unknown, planned: Plan, seen: Seen, inputs: Inputs, context: Context): string | undefined => {
    if (planned.kind === 'refuse') return undefined;
    const made = Named.parse(module.result(p, seen, planned, [], inputs, context));
    const given = Named.parse(p);
    const path = made.dest ?? made.path ?? given.dest ?? given.path;
    return typeof path !== 'string' || made.state === 'link' || (made.state === 'absent' && module.name === 'file')
      ? undefined
      : path;
  };
  return {
    ...module,
    params: module.params.safeExtend({ attributes: flagsParam }),
    observe(p, seen, inputs, context) {
      const own = module.observe(p, seen, inputs, context);
      const asked = Asked.safeParse(p);
      if (!asked.success || own.some((one) => seen.maybe(one) === undefined)) return own;
      const path = pathOf(p, module.plan(p, seen, inputs, context), seen, inputs, context);
      return path === undefined ? own : [...own, ...flagQueries(path, asked.data.attributes)];
    },
    plan(p, seen, inputs, context) {
      const planned = module.plan(p, seen, inputs, context);
      const asked = Asked.safeParse(p);
      const path = asked.success ? pathOf(p, planned, seen, inputs, context) : undefined;
      if (!asked.success || path === undefined || planned.kind === 'refuse') return planned;
      if (asked.data.recurse === true)
        return refuse('hlb sets "attributes" of one path', { help: 'Run "chattr -R" with the command module' });
      return withFlags(planned, path, asked.data.attributes, seen, context);
    },
  };
}

/** Adds to a plan what gives the file at its end the wanted flags. */
export function withFlags(planned: Plan, path: string, wanted: string | undefined, seen: Seen, context: Context): Plan {
  if (planned.kind === 'refuse' || !wanted) return planned;
  // Only the host knows whether these replace the file.
  if (!context.check && planned.changes.some(({ kind }) => kind === 'fill-file' || kind === 'download')) {
    const then: Stage = { observe: () => [flagsQuery(path)], plan: (now) => plan(flagChanges(path, wanted, now)) };
    return extended(planned, (last) => ({ ...last, then }));
  }
  const isWritten = planned.changes.some(({ kind }) => kind !== 'set-attributes') || planned.then !== undefined;
  const changes = isWritten || seen(file(path)).exists ? flagChanges(path, wanted, seen, isWritten) : [];
  if (changes.length === 0) return planned;
  return extended(planned, (last) => ({ ...last, changes: [...last.changes, ...changes] }));
}

/** Returns the call of chattr that a path needs, if it needs one. */
export function flagChanges(path: string, wanted: string, seen: Seen, isWritten = false): readonly Change[] {
  const { code, stdout } = seen(flagsQuery(path));
  const present = code === 0 ? (stdout.split(' ')[0] ?? '').replaceAll('-', '') : '';
  const words = chattrWords(wanted, present, isWritten);
  if (words.length === 0) return [];
  return [run(['chattr', ...words, '--', path], { touches: [`file:${path}`], expandsHome: true })];
}

/** Returns what chattr must add and remove. A file that is written again has lost its flags. */
function chattrWords(wanted: string, present: string, isWritten: boolean): readonly string[] {
  const letters = Array.from(wanted.replace(/^[-+=]/, ''));
  const isSpare = (flag: string): boolean =>
    wanted.startsWith('-')
      ? letters.includes(flag)
      : !wanted.startsWith('+') && !letters.includes(flag) && !fixed.includes(flag);
  const added = wanted.startsWith('-') ? [] : letters.filter((flag) => isWritten || !present.includes(flag));
  const removed = Array.from(present).filter(isSpare);
  return [`+${added.join('')}`, `-${removed.join('')}`].filter((word) => word.length > 1);
}

/** Changes the last stage of a plan. */
function extended(planned: Plan, extend: (last: Extract<Plan, { kind: 'plan' }>) => Plan): Plan {
  if (planned.kind === 'refuse') return planned;
  const { why: _, then, ...rest } = planned;
  if (then === undefined) return extend(rest);
  return { ...rest, then: { observe: then.observe, plan: (seen) => extended(then.plan(seen), extend) } };
}
