import { expect, it } from 'vitest';
import { nextCommand, optionsForOperation } from '../../../src/cli/play/next-command.ts';

const once = [
  'backup/unverified',
  'host/lost=cp2',
  'node/reinstalled=w1',
  'drift/settings',
  "'change:/etc/my file'",
  'upgrade/downgrade',
]
  .map((code) => `--allow ${code}`)
  .join(' ');
const ofRollouts = '--allow api/downtime --allow drain/downtime:shop/web --allow pods/no-dns';
const lasting = '--allow host/unreachable=w2,w3 --allow unsupported/cgroup';
const given = `-i inventory ${once} ${ofRollouts} ${lasting} -e 'note=a  --allow b'`;

it.each([
  ['hlb plan', lasting],
  ['hlb status', lasting],
  ['hlb uncordon w1', lasting],
  ['hlb upgrade --finish', `${ofRollouts} ${lasting}`],
])('"%s" gets only the allowances that it needs', (next, kept) => {
  expect(nextCommand(next, given)).toBe(`${next} -i inventory ${kept} -e 'note=a  --allow b'`);
});

it('"hlb kubeconfig" gets no --allow, which it would reject', () => {
  expect(nextCommand('hlb kubeconfig --merge', lasting)).toBe('hlb kubeconfig --merge');
});

it('a repair gets no allowance that was meant for one operation', () => {
  expect(optionsForOperation(`${once} ${ofRollouts}`)).toBe(ofRollouts);
});
