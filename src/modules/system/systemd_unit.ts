import { posix } from 'node:path';
import { z } from 'zod';
import { defineModule } from '../contract/define.ts';
import { bool, choice, optional, path, required, text, withDefault } from '../contract/params.ts';
import { checkUnitText, planUnitFile, unitFileQuery, unitName, unitSections } from '../lib/unit-file.ts';

const params = z
  .strictObject({
    name: required(unitName(), 'Name of the unit, such as haproxy.service; without a suffix a service'),
    state: withDefault(choice(['present', 'absent']), 'present', 'Whether the unit file must exist'),
    sections: optional(unitSections(), 'Sections with their settings; a list sets one several times'),
    content: optional(text(), 'The text of the file, instead of `sections`'),
    directory: withDefault(path(), '/etc/systemd/system', 'Directory of unit files'),
    daemon_reload: withDefault(bool(), true, 'Reload the units of systemd immediately'),
  })
  .superRefine(checkUnitText);

type Params = z.output<typeof params>;

const pathOf = (p: Params): string => posix.join(p.directory, p.name);

/** Only writes the unit file. Use the systemd module to start and enable the unit. */
export default defineModule({
  name: 'systemd_unit',
  summary: 'Writes a systemd unit file',
  examples: [
    'systemd_unit:\n  name: hlb-balancer.service\n  sections:\n    Unit:\n      Description: API balancer\n    Service:\n      ExecStart: /usr/sbin/haproxy -Ws -f /etc/haproxy/haproxy.cfg\n      Restart: always\n    Install:\n      WantedBy: multi-user.target',
  ],
  params,
  returns: z.object({
    path: z.string().meta({ description: 'Path of the unit file' }),
    name: z.string().meta({ description: 'The unit, with its suffix' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [unitFileQuery(pathOf(p))],
  plan: (p, seen) => planUnitFile('unit file', pathOf(p), p, seen),
  result: (p) => ({ path: pathOf(p), name: p.name }),
  fuses: true,
});
