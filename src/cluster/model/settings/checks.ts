import { z } from 'zod';
import { oneSlipAway } from '../../../core/near.ts';
import { allowableCodes, codesOfOneAddon, traitsOf } from '../finding-codes.ts';
import { commaSeparated, integer, text } from './types.ts';
import { nextRun, setting } from './setting.ts';

/** Splits `CODE` or `CODE=HOST,HOST`. */
export function allowanceOf(entry: string): { readonly code: string; readonly hosts: readonly string[] | undefined } {
  const [code = '', hosts] = entry.split(/=(.*)/);
  return { code, hosts: hosts === undefined ? undefined : commaSeparated(hosts) };
}

const allowance = z.string().superRefine((input, context) => {
  const { code, hosts } = allowanceOf(input);
  const expect = (message: string): void => context.addIssue({ code: 'custom', message, input });
  const isOfAddon = codesOfOneAddon.some((one) => code.startsWith(`${one}:`) && code !== `${one}:`);
  if (code === 'drain/disruption-budget') expect(`one budget, as ${code}:NAMESPACE/NAME,`);
  else if (codesOfOneAddon.some((one) => one === code)) expect(`one add-on, as ${code}:NAME,`);
  else if (
    !allowableCodes.includes(code) &&
    !isOfAddon &&
    !/^change:.|^drain\/(downtime|disruption-budget):[^/]+\/[^/]+$/.test(code)
  )
    expect(`a code that can be allowed, such as ${oneSlipAway(code, allowableCodes) ?? 'api/downtime'},`);
  else if (hosts === undefined ? traitsOf(code).allowed === 'by host' : !/^[^*!&~@]+$/.test(hosts.join()))
    expect(`the names of hosts, as ${code}=NAME,`);
});

export const checks = {
  ofCluster: {
    clock_seconds: setting(integer(0).default(60), {
      description:
        "Seconds that the clock of a host may differ from the controller's before playbooks refuse the host.",
      change: nextRun,
    }),
    doctor_clock_seconds: setting(integer(0).default(3), {
      description: 'Seconds that the clock of a host may differ from the controller\'s before "hlb doctor" reports it.',
      change: nextRun,
    }),
    doctor_free_percent: setting(integer(0).default(15), {
      description: 'The free part of a disk, in percent, below which kubelet removes images and pods.',
      change: nextRun,
    }),
    doctor_processors: setting(integer(0).default(2), {
      description: 'The processors that a control plane needs.',
      change: nextRun,
    }),
    doctor_memory_mb: setting(integer(0).default(1700), {
      description: 'The memory that a control plane needs, in megabytes.',
      change: nextRun,
    }),
  },
  ofHost: {
    allow: setting(z.preprocess((value) => [value].flat(), z.array(allowance)).default([]), {
      description:
        'The refusals to override, each as CODE or CODE=HOSTS, as a refusal prints it. The lists of all groups, of the host and of --allow add up.',
      change: nextRun,
    }),
    plan_checks: setting(text.default(''), {
      description:
        'The absolute path of a file with your own tasks, which "hlb plan" runs in check mode. They report with the module "due".',
      change: nextRun,
    }),
  },
};
