import { z } from 'zod';
import { type Context, defineModule, type Plan, type Seen } from '../contract/define.ts';
import { bool, choice, filledText, list, optional, path, required, text, withDefault } from '../contract/params.ts';
import { refuse } from '../contract/plan.ts';
import { type EditSpec, editableText, editQuery, planEdit } from '../lib/edit-file.ts';
import { backupFields } from '../lib/put-file.ts';

const types = ['account', '-account', 'auth', '-auth', 'password', '-password', 'session', '-session'] as const;

/** The words and actions of pam.conf(5). A number is the count of rules to skip. */
const controls =
  /^(required|requisite|sufficient|optional|include|substack|definitive|\[([a-z_]+=(ignore|bad|die|ok|done|reset|\d+)( |(?=\])))+\])$/;

const params = z
  .strictObject({
    name: required(filledText(), 'Service whose rules are edited, such as `sshd`'),
    type: required(choice(types), 'Type of the rule; together with `control` and `module_path` it selects the rule'),
    control: required(filledText(), 'Control of the rule, also in brackets'),
    module_path: required(filledText(), 'PAM module of the rule'),
    new_type: optional(choice(types), 'Type of the changed or inserted rule'),
    new_control: optional(filledText(), 'Control of the changed or inserted rule'),
    new_module_path: optional(filledText(), 'PAM module of the changed or inserted rule'),
    module_arguments: optional(list(text()), 'Arguments of the PAM module; an empty text removes them all'),
    state: withDefault(
      choice(['absent', 'before', 'after', 'args_absent', 'args_present', 'updated']),
      'updated',
      'Remove the rule, insert a rule before or after it, remove or add arguments, or change the rule',
    ),
    path: withDefault(path(), '/etc/pam.d', 'Directory of the services'),
    backup: withDefault(bool(), false, 'Keep the old file beside the new one'),
  })
  .superRefine((p, context) => {
    const needed = neededBy[p.state] ?? [];
    for (const field of needed.filter((name) => p[name] === undefined)) {
      context.addIssue({ code: 'custom', message: `"${field}" is required with state "${p.state}"`, path: [field] });
    }
    if (p.new_control !== undefined && !controls.test(normalControl(p.new_control))) {
      const message = 'Expected a control of pam.conf(5), such as "required" or "[success=1 default=ignore]"';
      context.addIssue({ code: 'custom', message, path: ['new_control'] });
    }
    if (p.state === 'args_present' && wordsOf(p.module_arguments ?? []).some((word) => word.startsWith('['))) {
      const message = 'Arguments in brackets can only be set with state "updated"';
      context.addIssue({ code: 'custom', message, path: ['module_arguments'] });
    }
  });

type Params = z.output<typeof params>;

const newRule = ['new_type', 'new_control', 'new_module_path'] as const;
const neededBy: Readonly<Partial<Record<string, readonly (keyof Params)[]>>> = {
  before: newRule,
  after: newRule,
  args_absent: ['module_arguments'],
  args_present: ['module_arguments'],
};

interface Rule {
  readonly type: string;
  readonly control: string;
  readonly module: string;
  readonly args: readonly string[];
}

/** Removes the spaces that pam.conf(5) allows within the brackets, so that controls can be compared. */
function normalControl(control: string): string {
  if (!control.startsWith('[')) return control;
  const inner = control.slice(1, -1).trim();
  return `[${inner.replaceAll(/\s*=\s*/g, '=').replaceAll(/\s+/g, ' ')}]`;
}

/** Splits arguments at spaces, except within brackets. */
function wordsOf(args: readonly string[]): readonly string[] {
  return args.flatMap((arg) => arg.match(/\[[^\]]*\]|\S+/g) ?? []);
}

/** Parses a rule; undefined for comments, includes and empty lines. */
function ruleOf(line: string): Rule | undefined {
  const [, type = '', control = '', module = '', args = ''] =
    /^\s*(-?(?:auth|account|session|password))\s+(\[[^\]]*\]|\S+)\s+(\S+)(.*)$/.exec(line) ?? [];
  return type === '' ? undefined : { type, control: normalControl(control), module, args: wordsOf([args]) };
}

function written({ type, control, module, args }: Rule): string {
  return [type.padEnd(10), control, module, ...args].join(' ');
}

const isSame = (one: Rule | undefined, other: Rule): boolean =>
  one?.type === other.type && one.control === other.control && one.module === other.module;

/** A line without a rule that may stand between two neighboring rules. An `@include` is not one: it stands for rules. */
const isBetweenRules = (line: string): boolean => /^\s*(#|$)/.test(line);

function withArguments(rule: Rule, added: readonly string[]): readonly string[] {
  const keyOf = (arg: string): string => (arg.includes('=') ? arg.slice(0, arg.indexOf('=') + 1) : arg);
  const args = [...rule.args];
  for (const arg of added) {
    const index = args.findIndex((one) => keyOf(one) === keyOf(arg));
    if (index === -1) args.push(arg);
    else args[index] = arg;
  }
  return args;
}

function changed(p: Params, rule: Rule): Rule {
  const args = wordsOf(p.module_arguments ?? []);
  if (p.state === 'args_present') return { ...rule, args: withArguments(rule, args) };
  if (p.state === 'args_absent') return { ...rule, args: rule.args.filter((arg) => !args.includes(arg)) };
  return {
    type: p.new_type ?? rule.type,
    control: p.new_control === undefined ? rule.control : normalControl(p.new_control),
    module: p.new_module_path ?? rule.module,
    args: p.module_arguments === undefined ? rule.args : args,
  };
}

/** Returns the lines that replace the selected rule at `index`. */
function replacement(p: Params, lines: readonly string[], index: number, rule: Rule): readonly string[] {
  const line = lines[index] ?? '';
  if (p.state === 'absent') return [];
  if (p.state !== 'before' && p.state !== 'after') {
    const text = written(changed(p, rule));
    return [text === written(rule) ? line : text];
  }
  const inserted = changed({ ...p, module_arguments: p.module_arguments ?? [] }, rule);
  const others = p.state === 'before' ? lines.slice(0, index).reverse() : lines.slice(index + 1);
  const neighbor = others.find((one) => !isBetweenRules(one));
  if (neighbor !== undefined && isSame(ruleOf(neighbor), inserted)) return [line];
  return p.state === 'before' ? [written(inserted), line] : [line, written(inserted)];
}

interface EditedRules {
  readonly text: string;
  readonly msg: string;
  /** The number of rules that were changed, inserted or removed. */
  readonly count: number;
}

function edit(p: Params, old: string): EditedRules {
  const lines = old.replace(/\n$/, '').split('\n');
  const selected: Rule = { type: p.type, control: normalControl(p.control), module: p.module_path, args: [] };
  let count = 0;
  const edited = lines.flatMap((line, index) => {
    const rule = ruleOf(line);
    if (rule === undefined || !isSame(rule, selected)) return [line];
    const lines_ = replacement(p, lines, index, rule);
    if (lines_.length !== 1 || lines_[0] !== line) count += 1;
    return lines_;
  });
  return { text: count === 0 ? old : edited.map((line) => `${line}\n`).join(''), msg: '', count };
}

const fileOf = (p: Params): string => `${p.path.replace(/\/+$/, '')}/${p.name}`;

function planRules(p: Params, seen: Seen, context: Context): Plan {
  const path = fileOf(p);
  if (!seen(editQuery(path)).exists) {
    return refuse(`"${path}" does not exist`, { help: 'Check "name"; the package of the service makes its file' });
  }
  const attributes = { mode: undefined, owner: undefined, group: undefined };
  const spec: EditSpec = { path, attributes, backup: p.backup, validate: undefined, create: false };
  return planEdit(spec, (old) => edit(p, old), seen, context);
}

export default defineModule({
  name: 'pamd',
  aliases: ['community.general.pamd'],
  summary: 'Changes, inserts or removes a rule of PAM',
  examples: [
    'pamd:\n  name: sshd\n  type: session\n  control: optional\n  module_path: pam_motd.so\n  state: absent',
    'pamd:\n  name: su\n  type: auth\n  control: sufficient\n  module_path: pam_rootok.so\n  new_type: auth\n  new_control: required\n  new_module_path: pam_wheel.so\n  module_arguments: use_uid\n  state: after',
  ],
  params,
  returns: z.object({
    change_count: z.number().optional().meta({ description: 'How many rules were changed, inserted or removed' }),
    backupdest: z.string().meta({ description: 'Path of the backup of the old file, or an empty text' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [editQuery(fileOf(p))],
  plan: (p, seen, _inputs, context) => planRules(p, seen, context),
  result: (p, seen, _plan, done) => {
    const fact = seen.maybe(editQuery(fileOf(p)));
    return {
      ...(fact === undefined ? {} : { change_count: edit(p, editableText(fact)).count }),
      backupdest: backupFields(done).backup_file ?? '',
    };
  },
  fuses: true,
});
