import { z } from 'zod';
import { addTo } from '../../core/lists-by-key.ts';
import type { JsonObject } from '../../core/value.ts';
import { command } from '../../host/ask.ts';
import type { CommandQuery } from '../../host/observation.ts';
import { defineModule, type Seen } from '../contract/define.ts';
import { bool, filledText, optional, required, text, withDefault } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';

const params = z.strictObject({
  database: required(filledText(), 'Database, such as passwd, group, hosts or services'),
  key: optional(text(), 'Entry to look up; all when left out'),
  service: optional(text(), 'Service to search, instead of those in nsswitch.conf'),
  split: optional(text(), 'Field separator; ":" for passwd, group, shadow and gshadow, else white space'),
  fail_key: withDefault(bool(), true, 'Fail if there is no such entry'),
});

type Params = z.output<typeof params>;

function queryOf(p: Params): CommandQuery {
  const service = p.service === undefined ? [] : ['-s', p.service];
  // https://man7.org/linux/man-pages/man1/getent.1.html#EXIT_STATUS
  const refusals = [1, 2, 3, notInstalled].map((code) => ({ code }));
  return command(['getent', ...service, p.database, ...(p.key === undefined ? [] : [p.key])], {
    answers: [{ code: 0, lines: entryPattern(p.database) }, ...refusals],
  });
}

const notInstalled = 127;

/** Returns a pattern for the entries of a database. */
function entryPattern(database: string): string {
  if (byColons.includes(database)) return '^[^:]*(:[^:]*){2,}$';
  if (/hosts/.test(database)) return String.raw`^[0-9A-Fa-f:.]+(%\w+)?\s`;
  return database === 'services' ? String.raw`^\S+\s+\d+/\w` : String.raw`^\S`;
}

const byColons = ['passwd', 'shadow', 'group', 'gshadow'];

/** Returns the entries by their first field. One that occurs several times has a list of all its occurrences. */
function entriesOf(p: Params, stdout: string): JsonObject {
  const split = p.split ?? (byColons.includes(p.database) ? ':' : undefined);
  const found = new Map<string, string[][]>();
  for (const line of stdout.split('\n').filter((one) => one !== '')) {
    const [key = '', ...rest] = split === undefined ? line.trim().split(/\s+/) : line.split(split);
    addTo(found, key, rest);
  }
  const entries = [...found].map(([key, all]) => [key, all.length === 1 ? (all[0] ?? []) : all]);
  return Object.fromEntries(entries);
}

function factsOf(p: Params, seen: Seen): JsonObject {
  const { code, stdout } = seen(queryOf(p));
  const isMissing = code === 2 && p.key !== undefined;
  return { [`getent_${p.database}`]: isMissing ? { [p.key ?? '']: null } : entriesOf(p, stdout) };
}

export default defineModule({
  name: 'getent',
  aliases: ['ansible.builtin.getent', 'ansible.legacy.getent'],
  summary: "Looks up entries of the host's name service, such as users or groups",
  examples: ['getent:\n  database: passwd\n  key: haproxy'],
  params,
  returns: z.object({
    ansible_facts: z.looseObject({}).meta({ description: 'The entries, as getent_DATABASE' }),
  }),
  convergence: () => 'reads',
  observe: (p) => [queryOf(p)],
  plan: (p, seen) => {
    const { code } = seen(queryOf(p));
    if (code === notInstalled) return refuse('getent is not installed on this host');
    if (code === 1) return refuse('Missing arguments, or database unknown.');
    if (code === 3) return refuse('Enumeration not supported on this database.');
    if (code === 2 && p.fail_key) return refuse('One or more supplied key could not be found in the database.');
    return plan([], {
      effects: [{ kind: 'set-facts', facts: factsOf(p, seen), as: 'named_facts' }],
      why: 'looking changes nothing',
    });
  },
  result: (p, seen) => ({ ansible_facts: factsOf(p, seen) }),
  fuses: true,
});
