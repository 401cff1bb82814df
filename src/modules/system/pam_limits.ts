import { z } from 'zod';
import { type Context, defineModule, type Plan, type Seen } from '../contract/define.ts';
import { type Edited, editableText, editQuery, type EditSpec, planEdit } from '../lib/edit-file.ts';
import { bool, choice, filledText, path, required, text, withDefault } from '../contract/params.ts';
import { refuse } from '../contract/plan.ts';
import { backupFields } from '../lib/put-file.ts';

const items = [
  'core',
  'data',
  'fsize',
  'memlock',
  'nofile',
  'rss',
  'stack',
  'cpu',
  'nproc',
  'as',
  'maxlogins',
  'maxsyslogins',
  'priority',
  'locks',
  'sigpending',
  'msgqueue',
  'nice',
  'rtprio',
  'chroot',
] as const;

const params = z
  .strictObject({
    domain: required(filledText(), 'User, @group, "*" for all, or a range of numbers'),
    limit_type: required(choice(['hard', 'soft', '-']), 'Which limit; "-" sets both'),
    limit_item: required(choice(items), 'What is limited, see limits.conf(5)'),
    value: required(filledText(), 'The limit: a number, or "unlimited"'),
    use_max: withDefault(bool(), false, 'Keep the value in the file if it is higher'),
    use_min: withDefault(bool(), false, 'Keep the value in the file if it is lower'),
    dest: withDefault(path(), '/etc/security/limits.conf', 'The file; created if it is missing'),
    comment: withDefault(text(), '', 'Comment at the end of the line'),
    backup: withDefault(bool(), false, 'Keep the old file beside the new one'),
  })
  .superRefine((p, context) => {
    if (p.use_max && p.use_min) {
      const message = 'Only one of "use_max" and "use_min" can be set';
      context.addIssue({ code: 'custom', message, path: ['use_min'] });
    }
    if (!isLimit(p.limit_item, p.value)) {
      context.addIssue({ code: 'custom', message: `Expected ${expected(p.limit_item)}`, path: ['value'] });
    }
  });

type Params = z.output<typeof params>;

/** Only nice values and priorities may be negative, see limits.conf(5). */
const isSigned = (item: string): boolean => item === 'nice' || item === 'priority';

function expected(item: string): string {
  return isSigned(item) ? 'a number from -20 to 19' : 'a number of at least 0, or "unlimited"';
}

function isLimit(item: string, value: string): boolean {
  if (isSigned(item)) return /^[-+]?\d+$/.test(value) && Number(value) >= -20 && Number(value) <= 19;
  return /^(\d+|unlimited|infinity|-1)$/.test(value);
}

/** Converts a limit to a number for comparisons. Words such as `unlimited` become infinity. */
function amount(item: string, value: string): number {
  return isSigned(item) || /^\d+$/.test(value) ? Number(value) : Number.POSITIVE_INFINITY;
}

interface Entry {
  readonly domain: string;
  readonly type: string;
  readonly item: string;
  readonly value: string;
  /** The text after `#`; undefined if there is none. */
  readonly comment: string | undefined;
}

/** Parses a line of limits.conf; undefined for comments and lines without four fields. */
function entryOf(line: string): Entry | undefined {
  const [fields = '', ...rest] = line.split('#');
  const [domain = '', type = '', item = '', value = '', more] = fields.trim().split(/\s+/);
  if (line.startsWith('#') || value === '' || more !== undefined) return undefined;
  return { domain, type, item, value, comment: rest.length === 0 ? undefined : rest.join('#') };
}

function chosenValue(p: Params, current: string): string {
  const [asked, there] = [amount(p.limit_item, p.value), amount(p.limit_item, current)];
  const keeps = asked === there || (p.use_max && there > asked) || (p.use_min && there < asked);
  return keeps && (p.use_max || p.use_min) ? current : p.value;
}

/** Edits the text of limits.conf. `msg` is the resulting line. */
function edit(p: Params, old: string): Edited | string {
  const lines = old.split('\n');
  if (lines.at(-1) === '') lines.pop();
  const wrong = lines.map(entryOf).find((one) => one !== undefined && !isLimit(one.item, one.value));
  if (wrong !== undefined) {
    return `Invalid configuration found in '${p.dest}': "${wrong.value}" for ${wrong.item} of ${wrong.domain}; expected ${expected(wrong.item)}`;
  }
  let msg: string | undefined;
  const edited = lines.map((line) => {
    const one = entryOf(line);
    const isMine = one?.domain === p.domain && one.type === p.limit_type && one.item === p.limit_item;
    if (!isMine) return line;
    const value = chosenValue(p, one.value);
    msg = value === one.value ? line : written(p, value, p.comment || one.comment);
    return msg;
  });
  if (msg === undefined) {
    msg = written(p, p.value, p.comment);
    edited.push(msg);
  }
  const isSame = edited.every((line, index) => line === lines[index]);
  return { text: isSame ? old : edited.map((line) => `${line}\n`).join(''), msg };
}

function written(p: Params, value: string, comment: string | undefined): string {
  return [p.domain, p.limit_type, p.limit_item, value, ...(comment ? [`#${comment}`] : [])].join('\t');
}

function specOf(p: Params): EditSpec {
  const attributes = { mode: undefined, owner: undefined, group: undefined };
  return { path: p.dest, attributes, backup: p.backup, validate: undefined, create: true };
}

function planLimit(p: Params, seen: Seen, context: Context): Plan {
  const fact = seen(editQuery(p.dest));
  if (!fact.exists && fact.parentMissing) {
    return refuse(`The directory of "${p.dest}" does not exist`, {
      help: 'Check "dest"; the package of PAM creates it',
    });
  }
  return planEdit(specOf(p), (old) => edit(p, old), seen, context);
}

export default defineModule({
  name: 'pam_limits',
  aliases: ['community.general.pam_limits'],
  summary: 'Sets a limit in /etc/security/limits.conf',
  examples: ['pam_limits:\n  domain: etcd\n  limit_type: "-"\n  limit_item: nofile\n  value: 65536'],
  params,
  returns: z.object({
    msg: z.string().meta({ description: 'The line of the limit' }),
    backup_file: z.string().optional().meta({ description: 'Path of the backup of the old file' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [editQuery(p.dest)],
  plan: (p, seen, _inputs, context) => planLimit(p, seen, context),
  result: (p, seen, _plan, done) => {
    const fact = seen.maybe(editQuery(p.dest));
    const edited = fact === undefined ? '' : edit(p, editableText(fact));
    return { msg: typeof edited === 'string' ? edited : `${edited.msg}\n`, ...backupFields(done) };
  },
  fuses: true,
});
