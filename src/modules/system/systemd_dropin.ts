import { posix } from 'node:path';
import { z } from 'zod';
import { defineModule } from '../contract/define.ts';
import { bool, choice, optional, required, text, withDefault } from '../contract/params.ts';
import { checkUnitText, planUnitFile, unitFileQuery, unitName, unitSections } from '../lib/unit-file.ts';

const params = z
  .strictObject({
    unit: required(unitName(), 'Unit that it adds to, such as kubelet.service; without a suffix a service'),
    name: required(
      text().refine((name) => /^[A-Za-z0-9][A-Za-z0-9_.-]*$/.test(name), { error: 'Expected a file name' }),
      'Name of the drop-in; ".conf" is added if it is missing. systemd reads drop-ins in the order of their names',
    ),
    state: withDefault(choice(['present', 'absent']), 'present', 'Whether the drop-in must exist'),
    sections: optional(
      unitSections(),
      'Sections with their settings; a list repeats a setting, and an empty text clears its earlier values',
    ),
    content: optional(text(), 'The text of the file, instead of `sections`'),
    daemon_reload: withDefault(bool(), true, 'Reload the units of systemd immediately'),
  })
  .superRefine(checkUnitText);

type Params = z.output<typeof params>;

/** Returns /etc/systemd/system/UNIT.d/NAME.conf. */
function pathOf(p: Params): string {
  const name = p.name.endsWith('.conf') ? p.name : `${p.name}.conf`;
  return posix.join('/etc/systemd/system', `${p.unit}.d`, name);
}

export default defineModule({
  name: 'systemd_dropin',
  summary: 'Adds settings to a systemd unit in a drop-in file',
  examples: [
    'systemd_dropin:\n  unit: kubelet.service\n  name: 20-hlb\n  sections:\n    Service:\n      ExecStart: ["", /usr/bin/kubelet --config=/etc/kubernetes/kubelet.yaml]',
    'systemd_dropin:\n  unit: kubelet.service\n  name: 20-hlb\n  state: absent',
  ],
  params,
  returns: z.object({
    path: z.string().meta({ description: 'Path of the drop-in' }),
    unit: z.string().meta({ description: 'The unit, with its suffix' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [unitFileQuery(pathOf(p))],
  plan: (p, seen) => planUnitFile('drop-in', pathOf(p), p, seen),
  result: (p) => ({ path: pathOf(p), unit: p.unit }),
  fuses: true,
});
