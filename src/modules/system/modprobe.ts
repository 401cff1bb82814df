import { z } from 'zod';
import { file, glob, kernelModule } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import { contentOf } from '../../host/content.ts';
import type { FileQuery } from '../../host/observation.ts';
import { textOf } from '../../core/bytes.ts';
import { run, writeFile } from '../contract/change.ts';
import { defineModule, type Seen } from '../contract/define.ts';
import { choice, required, text, withDefault } from '../contract/params.ts';
import { planOr } from '../contract/plan.ts';
import { wordsOf } from '../../language/python/shell-words.ts';

const params = z.strictObject({
  name: required(
    text().refine((name) => /^[A-Za-z0-9_-]+$/.test(name), { error: 'Expected the name of a kernel module' }),
    'Name of the kernel module',
  ),
  state: withDefault(choice(['absent', 'present']), 'present', 'Whether it must be loaded'),
  params: withDefault(text(), '', 'Parameters of the module, such as "numdummies=2"'),
  persistent: withDefault(
    choice(['disabled', 'absent', 'present']),
    'disabled',
    'Whether it must be loaded at boot, by a file of /etc/modules-load.d; "disabled" leaves that alone',
  ),
});

type Params = z.output<typeof params>;

const folders = { load: '/etc/modules-load.d', options: '/etc/modprobe.d' } as const;
const loadFile = (p: Params): string => `${folders.load}/${p.name}.conf`;
const optionsFile = (p: Params): string => `${folders.options}/${p.name}.conf`;
/** Debian's /etc/modules-load.d/modules.conf is a link to /etc/modules. */
const contentQuery = (path: string): FileQuery => file(path, { follow: true, contentLimit: 64 * 1024 });
const globs = [glob(`${folders.load}/*`), glob(`${folders.options}/*`)];

/** Returns the files that may mention the module, including hlb's own. */
function filesIn(p: Params, seen: Seen): readonly string[] {
  if (p.persistent === 'disabled') return [];
  const found = globs.flatMap((one) => seen.maybe(one)?.matches ?? []);
  return [...new Set([loadFile(p), optionsFile(p), ...found])];
}

function textAt(path: string, seen: Seen): string | undefined {
  const fact = seen(contentQuery(path));
  return fact.exists && fact.type === 'file' ? textOf(fact.content ?? new Uint8Array()) : undefined;
}

/** `-` and `_` are equivalent in module names. */
function namePattern(p: Params): string {
  return p.name.replaceAll(/[-_]/g, '[-_]');
}

/** Matches the line that loads the module at boot. */
const loads = (p: Params): RegExp => new RegExp(`^ *${namePattern(p)} *(?:[#;].*)?$`);
/** Matches a line that sets parameters of the module. */
const options = (p: Params): RegExp => new RegExp(`^ *options +${namePattern(p)} +(.*)$`);

/** Comments out the matching lines. */
function without(text: string, pattern: RegExp): string {
  return text
    .split('\n')
    .map((line) => (pattern.test(line) ? `#${line}` : line))
    .join('\n');
}

const write = (path: string, text: string): Change => writeFile(path, contentOf(text), { mode: 0o644, follow: true });

/**
 * Updates the configuration for boot. Any file may load the module or set its parameters; a new file is named after the
 * module.
 */
function fileChanges(p: Params, seen: Seen): readonly Change[] {
  const isPresent = p.persistent === 'present';
  const wanted = isPresent ? p.params.split(/\s+/).filter((word) => word !== '') : [];
  const texts = filesIn(p, seen).flatMap((path) => {
    const text = textAt(path, seen);
    return text === undefined ? [] : [{ path, text, isLoad: path.startsWith(`${folders.load}/`) }];
  });
  const linesOf = (isLoad: boolean): readonly string[] =>
    texts.filter((one) => one.isLoad === isLoad).flatMap(({ text }) => text.split('\n'));
  const isLoaded = linesOf(true).some((line) => loads(p).test(line));
  const given = linesOf(false).flatMap(
    (line) =>
      options(p)
        .exec(line)?.[1]
        ?.replace(/[#;].*$/, '')
        .split(/\s+/) ?? [],
  );
  const hasOptions = new Set(given.filter((word) => word !== ''));
  const isRight = hasOptions.size === new Set(wanted).size && wanted.every((word) => hasOptions.has(word));
  const cleared = texts.flatMap(({ path, text, isLoad }): Change[] => {
    const keeps = isLoad ? isPresent : isRight || path === optionsFile(p);
    const after = keeps ? text : without(text, isLoad ? loads(p) : options(p));
    return after === text ? [] : [write(path, after)];
  });
  const ownOptions = isRight ? [] : ownOptionsChanges(p, wanted, textAt(optionsFile(p), seen));
  return [...cleared, ...(isPresent && !isLoaded ? [write(loadFile(p), `${p.name}\n`)] : []), ...ownOptions];
}

/** Updates the module's own file of parameters if they differ from the requested ones. */
function ownOptionsChanges(p: Params, wanted: readonly string[], own: string | undefined): readonly Change[] {
  if (wanted.length > 0) return [write(optionsFile(p), wanted.map((word) => `options ${p.name} ${word}\n`).join(''))];
  return own === undefined ? [] : [write(optionsFile(p), without(own, options(p)))];
}

export default defineModule({
  name: 'modprobe',
  aliases: ['community.general.modprobe'],
  summary: 'Loads a kernel module, now and at boot, or unloads it',
  examples: ['modprobe:\n  name: br_netfilter\n  persistent: present'],
  params,
  returns: z.object({
    name: z.string().meta({ description: 'Name of the kernel module' }),
    state: z.string().meta({ description: 'The state that was asked for' }),
    params: z.string().meta({ description: 'Its parameters' }),
  }),
  convergence: () => 'converges',
  observe: (p, seen) => [
    kernelModule(p.name),
    ...(p.persistent === 'disabled' ? [] : globs),
    ...filesIn(p, seen).map(contentQuery),
  ],
  plan: (p, seen) => {
    const { loaded, builtin } = seen(kernelModule(p.name));
    const words = wordsOf(p.params);
    const touches = [`kernel-module:${p.name.replaceAll('-', '_')}`];
    const changes: Change[] = [];
    if (p.state === 'present' && !loaded && !builtin) {
      changes.push(run(['modprobe', p.name, ...(words.ok ? words.value : [p.params])], { touches }));
    }
    if (p.state === 'absent' && loaded) changes.push(run(['modprobe', '-r', p.name], { touches }));
    if (p.persistent !== 'disabled') changes.push(...fileChanges(p, seen));
    return planOr(changes, `the module is ${builtin ? 'part of the kernel' : p.state}`);
  },
  result: (p) => ({ name: p.name, state: p.state, params: p.params }),
  fuses: true,
});
