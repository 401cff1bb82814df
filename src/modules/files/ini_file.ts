import { z } from 'zod';
import { attributeParams, attributesOf, identityQueries } from '../lib/attributes.ts';
import { withFileFlags } from '../lib/file-flags.ts';
import { type Context, defineModule, type Plan, type Seen } from '../contract/define.ts';
import { type Edited, editableText, editQuery, type EditSpec, planEdit } from '../lib/edit-file.ts';
import {
  bool,
  choice,
  filledText,
  list,
  listOrOne,
  optional,
  path,
  required,
  text,
  withDefault,
} from '../contract/params.ts';
import { refuse } from '../contract/plan.ts';
import { backupFields } from '../lib/put-file.ts';

const condition = z
  .strictObject({
    option: required(filledText(), 'Option that the section must have'),
    value: optional(text(), 'Value that it must have; any when left out'),
    values: optional(list(text()), 'Values of which it must have one'),
  })
  .refine((one) => one.value === undefined || one.values === undefined, {
    error: 'Only one of "value" and "values" can be given',
  });

const params = z
  .strictObject({
    path: required(path(), 'File on the host', { aliases: ['dest'] }),
    section: optional(text(), 'Name of the section; without it, the lines before the first section are meant'),
    section_has_values: optional(
      listOrOne(condition),
      'Of several sections with this name, the first one that has these options; a commented option counts too',
    ),
    option: optional(filledText(), 'Name of the option; without it, the section itself is meant'),
    value: optional(text(), 'Its value'),
    values: optional(list(text()), 'Its values, one line each'),
    state: withDefault(choice(['absent', 'present']), 'present', 'Whether the option or section must be there'),
    exclusive: withDefault(
      bool(),
      true,
      'Replace or remove other lines of the option too; off adds or removes only the given values',
    ),
    no_extra_spaces: withDefault(bool(), false, 'Write `a=b` instead of `a = b`'),
    ignore_spaces: withDefault(bool(), false, 'Keep a line that differs only by the spaces around "="'),
    allow_no_value: withDefault(bool(), false, 'Allow an option without "=" and value'),
    modify_inactive_option: withDefault(bool(), true, 'Use the place of a line where the option is commented out'),
    create: withDefault(bool(), true, 'Create the file if it is missing'),
    backup: withDefault(bool(), false, 'Keep the old file beside the new one'),
    follow: withDefault(bool(), false, 'Write through a symlink; otherwise a regular file replaces it'),
    ...attributeParams,
  })
  .superRefine((p, context) => {
    const issue = (message: string, field: string): void =>
      context.addIssue({ code: 'custom', message, path: [field] });
    if (p.value !== undefined && p.values !== undefined)
      issue('Only one of "value" and "values" can be given', 'values');
    const hasValue = p.value !== undefined || (p.values ?? []).length > 0;
    if (p.state === 'present' && !p.allow_no_value && !hasValue) {
      issue('"value" or "values" is required with state "present", unless "allow_no_value" is set', 'value');
    }
    if (p.option === undefined && hasValue) issue('"option" is required with a value', 'option');
    if (p.option === undefined && (p.section ?? '') === '') issue('"section" or "option" is required', 'section');
  });

type Params = z.output<typeof params>;

/** The lines to edit: those of the section, or those before the first section. */
interface Place {
  /** The index of the section's header; -1 for the lines before the first section. */
  readonly header: number;
  /** The index after the last line. */
  readonly end: number;
}

interface Assignment {
  readonly isCommented: boolean;
  readonly value: string;
}

/** Parses `option = value`, even if it is commented out; undefined for any other line. */
function assignmentOf(line: string, option: string): Assignment | undefined {
  const lead = /^[ \t]*([#;]?)[ \t]*/.exec(line);
  const start = lead?.[0].length ?? 0;
  if (!line.startsWith(option, start)) return undefined;
  const rest = /^[ \t]*(?:=[ \t]*(.*))?$/s.exec(line.slice(start + option.length));
  return rest === null ? undefined : { isCommented: lead?.[1] !== '', value: rest[1] ?? '' };
}

function findPlace(lines: readonly string[], p: Params): Place | undefined {
  const endAfter = (index: number): number => {
    const next = lines.findIndex((line, at) => at > index && line.startsWith('['));
    return next === -1 ? lines.length : next;
  };
  const { section = '' } = p;
  if (section === '') return { header: -1, end: endAfter(-1) };
  for (const [header, line] of lines.entries()) {
    if (!startsSection(line, section.trim())) continue;
    const end = endAfter(header);
    if (hasValues(lines.slice(header, end), p)) return { header, end };
  }
  return undefined;
}

/** Spaces within the brackets are ignored. */
function startsSection(line: string, name: string): boolean {
  const start = /^\[\s*/.exec(line)?.[0].length;
  return start !== undefined && line.startsWith(name, start) && /^\s*\]/.test(line.slice(start + name.length));
}

type Condition = NonNullable<Params['section_has_values']>[number];

const valuesOf = (one: Pick<Condition, 'value' | 'values'>): readonly string[] =>
  one.value === undefined ? [...new Set(one.values)] : [one.value];

function hasValues(lines: readonly string[], p: Params): boolean {
  return (p.section_has_values ?? []).every((one) => {
    const wanted = valuesOf(one);
    return lines.some((line) => {
      const found = assignmentOf(line, one.option);
      return found !== undefined && (wanted.length === 0 || wanted.includes(found.value));
    });
  });
}

function written(p: Params, option: string, value: string | undefined): string {
  if (value === undefined) return option;
  return p.no_extra_spaces ? `${option}=${value}` : `${option} = ${value}`;
}

/** Edits a text as community.general's ini_file does. */
function edit(p: Params, old: string): Edited {
  const normal = old.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
  const lines = normal === '' ? [''] : normal.replace(/\n$/, '').split('\n');
  const place = findPlace(lines, p);
  const edited = place === undefined ? withNewSection(lines, p) : editedSection(lines, place, p);
  const isSame = edited.msg === '' && (normal.endsWith('\n') || normal === '');
  return isSame ? { text: old, msg: '' } : { text: `${edited.lines.join('\n')}\n`, msg: edited.msg || 'OK' };
}

interface EditedLines {
  readonly lines: readonly string[];
  /** Empty if nothing changed. */
  readonly msg: string;
}

function withNewSection(lines: readonly string[], p: Params): EditedLines {
  if (p.state === 'absent') return { lines, msg: '' };
  const conditions = p.section_has_values ?? [];
  const others = conditions
    .filter((one) => one.option !== p.option)
    .flatMap((one) => {
      const values = valuesOf(one);
      if (values.length > 0) return values.map((value) => written(p, one.option, value));
      return p.allow_no_value ? [one.option] : [];
    });
  const same = p.exclusive ? [] : conditions.filter((one) => one.option === p.option).flatMap(valuesOf);
  const values = [...new Set([...valuesOf(p), ...same])];
  const { option } = p;
  const own =
    option === undefined ? [] : values.length > 0 ? values.map((value) => written(p, option, value)) : [option];
  const msg = own.length === 0 ? 'only section added' : 'section and option added';
  return { lines: [...lines, `[${p.section ?? ''}]`, ...others, ...own], msg };
}

function editedSection(lines: readonly string[], { header, end }: Place, p: Params): EditedLines {
  const body = lines.slice(header + 1, end);
  const { option } = p;
  if (option === undefined) {
    if (p.state === 'present') return { lines, msg: '' };
    return { lines: [...lines.slice(0, header), ...lines.slice(end)], msg: 'section removed' };
  }
  const edited = p.state === 'absent' ? withoutOption(body, option, p) : withOption(body, option, p);
  return { ...edited, lines: [...lines.slice(0, header + 1), ...edited.lines, ...lines.slice(end)] };
}

function withoutOption(body: readonly string[], option: string, p: Params): EditedLines {
  const values = valuesOf(p);
  const lines = body.filter((line) => {
    const found = assignmentOf(line, option);
    return found === undefined || found.isCommented || !(p.exclusive || values.includes(found.value));
  });
  return { lines, msg: lines.length === body.length ? '' : 'option changed' };
}

/** Keeps the lines that already have a requested value, then replaces other values, then adds new lines. */
function withOption(body: readonly string[], option: string, p: Params): EditedLines {
  const wanted: (string | undefined)[] = valuesOf(p).length > 0 ? [...valuesOf(p)] : [undefined];
  const replaces = p.exclusive && !p.allow_no_value;
  const found = body.map((line) => {
    const one = assignmentOf(line, option);
    return one?.isCommented === true && !p.modify_inactive_option ? undefined : one;
  });
  const kept = new Map<number, string | undefined>();
  const take = (accepts: (one: Assignment) => number): void => {
    for (const [index, one] of found.entries()) {
      if (one === undefined || kept.has(index)) continue;
      const at = accepts(one);
      if (at !== -1 && wanted.length > 0) kept.set(index, wanted.splice(at, 1)[0]);
    }
  };
  take((one) => wanted.findIndex((value) => value === undefined || value === one.value));
  if (replaces) take(() => 0);
  const lines = body.flatMap((line, index) => {
    const one = found[index];
    if (one === undefined || (!kept.has(index) && !replaces)) return [line];
    if (!kept.has(index)) return [];
    const value = kept.get(index);
    const differsBySpaces = p.ignore_spaces && !one.isCommented && one.value === (value ?? '');
    return [differsBySpaces ? line : written(p, option, value === '' && p.allow_no_value ? undefined : value)];
  });
  const isChanged = lines.length !== body.length || lines.some((line, index) => line !== body[index]);
  if (wanted.length === 0) return { lines, msg: isChanged ? 'option changed' : '' };
  const last = lines.findLastIndex((line) => !/^[ \t]*([#;].*)?$/s.test(line));
  return {
    lines: lines.toSpliced(last + 1, 0, ...wanted.map((value) => written(p, option, value))),
    msg: 'option added',
  };
}

function specOf(p: Params): EditSpec {
  const { path: file, backup, create } = p;
  return { path: file, attributes: attributesOf(p), backup, create, validate: undefined };
}

function planIni(p: Params, seen: Seen, context: Context): Plan {
  if (!seen(editQuery(p.path)).exists && !p.create) {
    return refuse(`Destination ${p.path} does not exist!`, { result: { rc: 257 } });
  }
  const planned = planEdit(specOf(p), (old) => edit(p, old), seen, context);
  if (planned.kind === 'refuse' || p.follow) return planned;
  return {
    ...planned,
    changes: planned.changes.map((one) => (one.kind === 'write-file' ? { ...one, follow: false } : one)),
  };
}

const module = defineModule({
  name: 'ini_file',
  aliases: ['community.general.ini_file'],
  summary: 'Sets or removes an option of an INI file',
  examples: [
    'ini_file:\n  path: /etc/systemd/journald.conf\n  section: Journal\n  option: SystemMaxUse\n  value: 500M\n  no_extra_spaces: true',
    'ini_file:\n  path: /etc/wireguard/wg0.conf\n  section: Peer\n  section_has_values:\n    - option: AllowedIPs\n      value: 10.8.0.7/32\n  state: absent',
  ],
  params,
  returns: z.object({
    path: z.string().meta({ description: 'The file' }),
    msg: z
      .string()
      .meta({ description: 'What was done: "option added", "option changed", "section removed", … or "OK"' }),
    backup_file: z.string().optional().meta({ description: 'Path of the backup of the old file' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [editQuery(p.path), ...identityQueries(p)],
  plan: (p, seen, _inputs, context) => planIni(p, seen, context),
  result: (p, seen, _plan, done) => {
    const fact = seen.maybe(editQuery(p.path));
    const { msg } = fact === undefined ? { msg: '' } : edit(p, editableText(fact));
    return { path: p.path, msg: msg || 'OK', ...backupFields(done) };
  },
  fuses: true,
});

export default withFileFlags(module);
