import { z } from 'zod';
import { file } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import { contentOf } from '../../host/content.ts';
import type { FileQuery } from '../../host/observation.ts';
import { textOf } from '../../core/bytes.ts';
import { run, writeFile } from '../contract/change.ts';
import { defineModule, type Plan, type Seen } from '../contract/define.ts';
import { choice, optional, text } from '../contract/params.ts';
import { planOr, refuse } from '../contract/plan.ts';

const params = z
  .strictObject({
    name: optional(
      text().refine((name) => /^[A-Za-z0-9_+-]+(\/[A-Za-z0-9_+-]+)*$/.test(name), {
        error: 'Expected the name of a time zone, such as "Europe/Berlin"',
      }),
      'Time zone, such as Europe/Berlin',
    ),
    hwclock: optional(choice(['local', 'UTC']), 'Whether the hardware clock has local time or UTC', {
      aliases: ['rtc'],
    }),
  })
  .refine((p) => p.name !== undefined || p.hwclock !== undefined, { error: '"name" or "hwclock" is required' });

type Params = z.output<typeof params>;

/** systemd and the C libraries read the time zone from this link, see localtime(5). */
const localtime = '/etc/localtime';
const zones = '/usr/share/zoneinfo';

const zoneQuery = (name: string): FileQuery => file(`${zones}/${name}`, { follow: true });
/** Older Debian releases store the name of the time zone here as well. */
const nameQuery = file('/etc/timezone', { follow: true, contentLimit: 1024 });
/**
 * The third line says whether the hardware clock is in UTC or local time, see hwclock(8). Without the file it is UTC.
 */
const adjtimeQuery = file('/etc/adjtime', { follow: true, contentLimit: 1024 });

/** Returns the current time zone; undefined if /etc/localtime is a copy instead of a link. */
function currentZone(seen: Seen): string | undefined {
  const fact = seen(file(localtime));
  if (!fact.exists) return 'UTC';
  return fact.target === undefined ? undefined : /\/zoneinfo\/(.+)$/.exec(fact.target)?.[1];
}

function zoneChanges(name: string, seen: Seen): readonly Change[] {
  const record = seen(nameQuery);
  const recorded = record.exists && record.content !== undefined ? textOf(record.content).trim() : undefined;
  return [
    ...(currentZone(seen) === name
      ? []
      : [{ kind: 'make-link', path: localtime, target: `${zones}/${name}`, hard: false, force: true } as const]),
    ...(recorded === undefined || recorded === name
      ? []
      : [writeFile('/etc/timezone', contentOf(`${name}\n`), { follow: true })]),
  ];
}

function clockChanges(wanted: string, seen: Seen): readonly Change[] {
  const fact = seen(adjtimeQuery);
  const isLocal = fact.exists && fact.content !== undefined && textOf(fact.content).split('\n')[2] === 'LOCAL';
  if (isLocal === (wanted === 'local')) return [];
  const words = ['timedatectl', 'set-local-rtc', isLocal ? '0' : '1'];
  return [run(words, { touches: ['file:/etc/adjtime'] })];
}

function planZone(p: Params, seen: Seen): Plan {
  if (p.name !== undefined && !seen(zoneQuery(p.name)).exists) {
    return refuse(`Time zone "${p.name}" is not available on this host`, {
      help: 'Check its name with `timedatectl list-timezones`; the zones are in the package tzdata',
    });
  }
  const changes = [
    ...(p.name === undefined ? [] : zoneChanges(p.name, seen)),
    ...(p.hwclock === undefined ? [] : clockChanges(p.hwclock, seen)),
  ];
  return planOr(changes, 'the time zone is set');
}

export default defineModule({
  name: 'timezone',
  aliases: ['community.general.timezone'],
  summary: 'Sets the time zone of the host',
  examples: ['timezone:\n  name: Europe/Berlin'],
  params,
  returns: z.object({}),
  convergence: () => 'converges',
  observe: (p) => [
    ...(p.name === undefined ? [] : [zoneQuery(p.name), file(localtime), nameQuery]),
    ...(p.hwclock === undefined ? [] : [adjtimeQuery]),
  ],
  plan: (p, seen) => planZone(p, seen),
  result: () => ({}),
  fuses: true,
});
