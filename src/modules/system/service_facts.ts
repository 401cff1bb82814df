import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { command, file } from '../../host/ask.ts';
import { defineModule, type Seen } from '../contract/define.ts';
import { plan } from '../contract/plan.ts';

const plain = ['--no-pager', '--no-legend', '--plain', '--type', 'service', '--all'] as const;
/** The states of loaded units, by all their names. */
const namesQuery = command(['systemctl', 'show', '--property=Names', '--property=ActiveState', '*.service'], {
  answers: [{ code: 0, lines: '^(Names|ActiveState)=', least: 1 }],
});
const unitsQuery = command(['systemctl', 'list-units', ...plain], {
  answers: [{ code: 0, lines: String.raw`^[●*×○↻\s]*\S+\.service\s+\S+\s+\S+\s+\S+`, least: 1 }],
});
const filesQuery = command(['systemctl', 'list-unit-files', ...plain], {
  answers: [{ code: 0, lines: String.raw`^\S+\.service\s+\S+`, least: 1 }],
});
/** systemctl answers only where systemd runs, which is not so in most containers and in a chroot. */
const systemd = file('/run/systemd/system');
/** Only Debian's `service` lists the scripts in /etc/init.d in this form. hlb does not ask the programs of other systems. */
const debian = file('/etc/debian_version');
const scriptsQuery = command(['service', '--status-all'], {
  answers: [{ code: 0, lines: String.raw`^\s*\[ [-+?] \]\s+\S` }],
});

const noServices = 'Failed to find any services. This can be due to privileges or some other configuration issue.';

interface Service {
  readonly name: string;
  readonly source: 'systemd' | 'sysv';
  readonly state: string;
  readonly status?: string;
}

const bad = ['not-found', 'masked', 'failed'];

function* unitsOf(seen: Seen): Generator<Service> {
  const files = new Map(
    seen(filesQuery)
      .stdout.split('\n')
      .map((line) => line.trim().split(/\s+/))
      .flatMap(([name = '', status = '']) => (name.endsWith('.service') ? [[name, status] as const] : [])),
  );
  const listed = new Set<string>();
  for (const line of seen(unitsQuery).stdout.split('\n')) {
    const fields = line.replace(/^[●*×○↻\s]+/, '').split(/\s+/);
    const [name = '', load = '', active = '', sub = ''] = fields;
    if (!name.endsWith('.service')) continue;
    listed.add(name);
    const status = bad.find((one) => [load, active, sub].includes(one)) ?? files.get(name) ?? active;
    yield { name, source: 'systemd', state: sub === 'running' ? 'running' : 'stopped', status };
  }
  const active = activeStates(seen(namesQuery).stdout);
  for (const [name, status] of files) {
    if (listed.has(name)) continue;
    // Only instances of a template have a state.
    yield {
      name,
      source: 'systemd',
      state: active.get(name) ?? (name.includes('@.') ? 'unknown' : 'inactive'),
      status,
    };
  }
}

function activeStates(shown: string): ReadonlyMap<string, string> {
  return new Map(
    shown.split('\n\n').flatMap((unit) => {
      const field = (name: string): string => new RegExp(`^${name}=(.*)$`, 'm').exec(unit)?.[1] ?? '';
      return field('Names')
        .split(' ')
        .map((name) => [name, field('ActiveState')] as const);
    }),
  );
}

function* scriptsOf(seen: Seen): Generator<Service> {
  if (!seen(debian).exists) return;
  for (const [, sign, name = ''] of seen(scriptsQuery).stdout.matchAll(/^\s*\[ ([+-]) \]\s+(.+)$/gm))
    yield { name, source: 'sysv', state: sign === '+' ? 'running' : 'stopped' };
}

function services(seen: Seen): JsonObject {
  const found = [...scriptsOf(seen), ...(seen(systemd).exists ? unitsOf(seen) : [])];
  return Object.fromEntries(found.map((one) => [one.name, { ...one }]));
}

export default defineModule({
  name: 'service_facts',
  aliases: ['ansible.builtin.service_facts', 'ansible.legacy.service_facts'],
  summary: 'Gathers the services of the host as facts',
  examples: ['service_facts:'],
  params: z.strictObject({}),
  returns: z.object({
    msg: z.string().optional().meta({ description: 'Why there are no services' }),
    ansible_facts: z
      .looseObject({})
      .optional()
      .meta({ description: '`services`: each with `name`, `state`, `status` and `source`' }),
  }),
  convergence: () => 'reads',
  observe: (_p, seen) => [
    debian,
    systemd,
    ...(seen.maybe(debian)?.exists === true ? [scriptsQuery] : []),
    ...(seen.maybe(systemd)?.exists === true ? [unitsQuery, filesQuery, namesQuery] : []),
  ],
  plan: (_p, seen) => {
    if (Object.keys(services(seen)).length === 0) return plan([], { why: noServices, skip: true });
    return plan([], {
      effects: [{ kind: 'set-facts', facts: { services: services(seen) }, as: 'named_facts' }],
      why: 'looking changes nothing',
    });
  },
  result: (_p, seen) => {
    const found = services(seen);
    return Object.keys(found).length === 0 ? { msg: noServices } : { ansible_facts: { services: found } };
  },
  fuses: true,
});
