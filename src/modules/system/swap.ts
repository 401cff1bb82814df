import { z } from 'zod';
import { swap } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import { run } from '../contract/change.ts';
import { defineModule } from '../contract/define.ts';
import { type Edited, type EditSpec, editQuery, planEdit } from '../lib/edit-file.ts';
import { bool, choice, withDefault } from '../contract/params.ts';
import { plan, planOr } from '../contract/plan.ts';

const params = z.strictObject({
  state: withDefault(choice(['absent', 'present']), 'absent', 'Whether the host swaps'),
  persistent: withDefault(bool(), true, 'Also change /etc/fstab, so that the state lasts after a reboot'),
});

type Params = z.output<typeof params>;

const fstab: EditSpec = {
  path: '/etc/fstab',
  attributes: { mode: undefined, owner: undefined, group: undefined },
  backup: true,
  validate: undefined,
  create: true,
};
const mark = '# swap is off, by hlb: ';

/** Reports whether a line of fstab activates swap. */
function mountsSwap(line: string): boolean {
  const [, , type] = line.trim().split(/\s+/);
  return !line.trim().startsWith('#') && type === 'swap';
}

function edited(p: Params, text: string): Edited {
  const lines = text.split('\n').map((line) => {
    if (p.state === 'absent') return mountsSwap(line) ? `${mark}${line}` : line;
    return line.startsWith(mark) ? line.slice(mark.length) : line;
  });
  return { text: lines.join('\n'), msg: '' };
}

/** kubelet does not start with active swap by default. */
export default defineModule({
  name: 'swap',
  summary: 'Turns swap off, or on again, now and at boot',
  examples: ['swap:\n  state: absent'],
  params,
  returns: z.object({
    devices: z.array(z.string()).meta({ description: 'Devices and files that the host swapped to' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [swap(), ...(p.persistent ? [editQuery(fstab.path)] : [])],
  plan: (p, seen, _inputs, context) => {
    const { active } = seen(swap());
    const file = p.persistent ? planEdit(fstab, (text) => edited(p, text), seen, context) : plan([]);
    if (file.kind === 'refuse') return file;
    const touches = ['swap'];
    const changes: Change[] = [...file.changes];
    if (p.state === 'absent' && active.length > 0) changes.push(run(['swapoff', '-a'], { touches }));
    if (p.state === 'present' && active.length === 0) changes.push(run(['swapon', '-a'], { touches }));
    return planOr(changes, `swap is ${p.state} already`);
  },
  result: (_p, seen) => ({ devices: seen(swap()).active.map((one) => one.device) }),
  fuses: true,
});
