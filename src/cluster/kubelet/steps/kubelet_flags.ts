import { z } from 'zod';
import type { Change } from '../../../host/change.ts';
import { contentOf } from '../../../host/content.ts';
import { writeFile } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { kubeletFlagsFile } from '../../../modules/contract/kubernetes.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { nodeParam } from '../../model/params.ts';
import { textOf, textQuery } from '../../../modules/lib/probe.ts';
import { defineStep } from '../../model/step.ts';
import { fieldsOf, flagEntries, recordIn, recordText } from '../../kubeadm-config/fields.ts';
import {
  kubeletFlagsIn,
  kubeletFlagsText,
  recordPath,
  runningKubeletFlags,
  wantedKubeletFlags,
} from '../../kubeadm-config/node.ts';
import { kubeletCommandLine, kubeletProcessOf, kubeletProcessQuery } from '../host/kubelet-process.ts';
import { hostAddresses, linksQuery } from '../../network/host/host-addresses.ts';
import { NodeModel } from '../../model/settings/model.ts';
import type { Flag } from '../../model/settings/types.ts';
import type { KubeletProcess } from '../../model/snapshot.ts';
import { addressesToFollow, lostAddresses } from '../identity.ts';

const params = z.strictObject({ node: nodeParam(NodeModel) });

const flagsFile = textQuery(kubeletFlagsFile);
const record = textQuery(recordPath('kubelet'));

const withFlags = (flags: readonly Flag[], changed: readonly Flag[]): readonly Flag[] => [
  ...flags.filter(({ name }) => !changed.some((one) => one.name === name)),
  ...changed,
];

/** Returns the flags of kubeadm's file, with those that it has lost since kubelet started. */
function keptFlags(node: NodeModel, kubelet: KubeletProcess, seen: Seen): readonly Flag[] {
  const running = runningKubeletFlags(seen(kubeletCommandLine).stdout.trimEnd().split('\n'));
  const live = kubeletFlagsIn(textOf(seen, flagsFile));
  const lost = running.filter(({ name }) => kubelet.lost_flags.includes(name) && !name.endsWith('config'));
  return live.length === 0 ? wantedKubeletFlags(node, running) : withFlags(live, lost);
}

/** With the old address in the record, the plan would list a restart of kubelet. */
function recording(seen: Seen, address: readonly Flag[]): readonly Change[] {
  const applied = recordIn(textOf(seen, record));
  if (applied === undefined || address.length === 0) return [];
  const text = recordText(new Map([...applied, ...fieldsOf(flagEntries(address))]));
  return [writeFile(recordPath('kubelet'), contentOf(text), { quiet: true })];
}

/** kubelet must restart afterwards. Its pods keep running. */
export default defineStep({
  name: 'kubelet_flags',
  summary:
    'Ties kubelet to its Node again, after the address or the name of the host has changed or its flags were lost',
  params,
  returns: z.object({}),
  convergence: () => 'converges',
  observe: () => [kubeletProcessQuery, kubeletCommandLine, linksQuery, flagsFile, record],
  plan: ({ node }, seen) => {
    const found = kubeletProcessOf(seen, false);
    if (!found.answered) return refuse(`The unit of kubelet cannot be read: ${found.reason}`);
    const kubelet = found.value;
    const addresses = (hostAddresses(seen) ?? []).map(({ address }) => address);
    const moves = lostAddresses(kubelet.node_ips, addresses).length > 0;
    const next = moves ? addressesToFollow(node, addresses) : '';
    if (next === undefined)
      return refuse(`Expected the host to have the address of the inventory, found ${addresses.join(', ')}`, {
        help: 'Set "node_ips" to an address that it has',
      });
    const address = next === '' ? [] : [{ name: 'node-ip', value: next }];
    const name = kubelet.name === node.node_name ? [] : [{ name: 'hostname-override', value: node.node_name }];
    if (!moves && name.length === 0 && kubelet.lost_flags.length === 0)
      return plan([], { why: 'kubelet fits its Node' });
    const flags = withFlags(keptFlags(node, kubelet, seen), [...address, ...name]);
    return plan([writeFile(kubeletFlagsFile, contentOf(kubeletFlagsText(flags))), ...recording(seen, address)]);
  },
  result: () => ({}),
});
