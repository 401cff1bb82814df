import { z } from 'zod';
import { defineModule } from '../contract/define.ts';
import { dnfDisrupts, dnfMayDisrupt, dnfQueries, dnfResult, dnfReturns, planDnf } from '../lib/dnf.ts';
import { dnfParams, specOf } from '../lib/dnf-params.ts';

export default defineModule({
  name: 'dnf',
  aliases: ['ansible.builtin.dnf', 'ansible.legacy.dnf', 'yum', 'ansible.builtin.yum', 'ansible.legacy.yum'],
  summary: 'Installs, upgrades and removes packages of Fedora, RHEL and related distributions',
  examples: ['dnf:\n  name: [kubelet, kubeadm, kubectl]\n  disable_excludes: kubernetes'],
  params: dnfParams,
  returns: z.object(dnfReturns),
  exposes: (p) => ({ urls: p.name, instead: 'Download the package with "get_url" first' }),
  convergence: () => 'converges',
  observe: (p) => dnfQueries(specOf(p)),
  plan: (p, seen, _inputs, context) => planDnf(specOf(p), seen, context),
  result: (p, seen, planned, done) => dnfResult(specOf(p), seen, planned, done.at(-1)),
  disrupts: (p, planned, seen) => dnfDisrupts(specOf(p), planned, seen),
  mayDisrupt: (p) => (p === undefined ? ['node'] : dnfMayDisrupt(specOf(p))),
});
