import { z } from 'zod';
import { aptParams } from '../lib/apt-params.ts';
import { aptDisrupts, aptObservations, aptResult, aptReturns, planApt } from '../lib/apt-plan.ts';
import { aptMayDisrupt } from '../lib/apt-work.ts';
import { defineModule } from '../contract/define.ts';

export default defineModule({
  name: 'apt',
  aliases: ['ansible.builtin.apt', 'ansible.legacy.apt'],
  summary: 'Installs, upgrades and removes Debian packages',
  examples: [
    'apt:\n  name: [containerd, haproxy]\n  update_cache: true\n  cache_valid_time: 3600',
    'apt:\n  name: kubelet=1.34.*\n  allow_change_held_packages: true',
    'apt:\n  name: snapd\n  state: absent\n  purge: true\n  autoremove: true',
  ],
  params: aptParams,
  returns: z.object(aptReturns),
  convergence: (p) => (p.clean ? 'always' : 'converges'),
  observe: aptObservations,
  plan: (p, seen, _inputs, context) => planApt(p, seen, context),
  result: (p, seen, _plan, done, _inputs, context) => aptResult(p, seen, done, context),
  disrupts: (p, planned, seen, context) => aptDisrupts(p, planned, seen, context),
  mayDisrupt: (p) => (p === undefined ? ['node'] : aptMayDisrupt(p)),
});
