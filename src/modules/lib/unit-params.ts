import { z } from 'zod';
import type { ModuleDefinition } from '../contract/define.ts';
import { bool, choice, optional, text, withDefault } from '../contract/params.ts';
import {
  planUnit,
  unitDisrupts,
  unitFields,
  unitLists,
  unitMayDisrupt,
  unitMayList,
  unitQueries,
  unitReturns,
} from './systemd.ts';

/** The parameters of `systemd`, which `service` shares. */
export const unitShape = {
  name: optional(
    text().refine((name) => /^[A-Za-z0-9:_.@\\-]+$/.test(name), {
      error: 'Expected the name of one unit, such as kubelet or kubelet.service',
    }),
    'Unit; without a suffix a service',
    { aliases: ['service', 'unit'] },
  ),
  state: optional(
    choice(['reloaded', 'restarted', 'started', 'stopped']),
    'State; "restarted" and "reloaded" act each time, and start a stopped unit',
  ),
  enabled: optional(bool(), 'Whether it is started at boot'),
  masked: optional(bool(), 'Whether it cannot be started at all'),
  daemon_reload: withDefault(bool(), false, 'Have systemd read unit files again first', { aliases: ['daemon-reload'] }),
  daemon_reexec: withDefault(bool(), false, 'Have systemd execute itself again first', { aliases: ['daemon-reexec'] }),
  scope: withDefault(
    choice(['system', 'user', 'global']),
    'system',
    'Which systemd to use: that of the system or of the user',
  ),
  force: withDefault(bool(), false, 'With `enabled` and `masked`: replace links that are in the way'),
  no_block: withDefault(bool(), false, 'Do not wait until the unit has that state'),
};

const all = z.strictObject(unitShape);
export type UnitParams = z.output<typeof all>;

/** Checks that `name` is given where it is required. A name alone only reports the state of the unit. */
export function checkUnit(p: UnitParams, context: z.RefinementCtx): void {
  const acts = p.state !== undefined || p.enabled !== undefined || p.masked !== undefined;
  const daemon = p.daemon_reload || p.daemon_reexec;
  if (p.name !== undefined || (daemon && !acts)) return;
  const message = acts
    ? '"name" is required with "state", "enabled" and "masked"'
    : 'One of "name", "daemon_reload" and "daemon_reexec" is required';
  context.addIssue({ code: 'custom', message, path: [] });
}

/** All that `systemd` and `service` do. */
export const unitModule = {
  returns: z.object(unitReturns),
  convergence: (p) => (p.state === 'restarted' || p.state === 'reloaded' ? 'always' : 'converges'),
  observe: unitQueries,
  plan: (p, seen, _inputs, context) => planUnit(p, seen, context),
  result: unitFields,
  disrupts: unitDisrupts,
  mayDisrupt: unitMayDisrupt,
  lists: (p, _seen, planned) => unitLists(p, planned),
  mayList: unitMayList,
} satisfies Partial<ModuleDefinition<UnitParams>>;
