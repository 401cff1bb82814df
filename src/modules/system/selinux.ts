import { z } from 'zod';
import { command, file } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import type { FileQuery } from '../../host/observation.ts';
import { run } from '../contract/change.ts';
import { type Context, defineModule, type Plan, type Seen } from '../contract/define.ts';
import { editableText, editQuery, type EditSpec, planEdit } from '../lib/edit-file.ts';
import { bool, choice, filledText, optional, path, required, withDefault } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';

const params = z
  .strictObject({
    state: required(
      choice(['enforcing', 'permissive', 'disabled']),
      'enforcing: the policy is enforced; permissive: violations are only logged; disabled: off after the next boot',
    ),
    policy: optional(filledText(), 'Name of the policy, such as targeted; required unless the state is "disabled"'),
    configfile: withDefault(path(), '/etc/selinux/config', 'File with the settings for the next boot', {
      aliases: ['conf', 'file'],
    }),
    update_kernel_param: withDefault(bool(), false, "Also set or remove selinux=0 on the kernels' command lines"),
  })
  .superRefine((p, context) => {
    if (p.state !== 'disabled' && p.policy === undefined) {
      context.addIssue({ code: 'custom', message: `"policy" is required with state "${p.state}"`, path: ['policy'] });
    }
  });

type Params = z.output<typeof params>;

const modeQuery = command(['getenforce'], {
  answers: [{ code: 0, lines: '^(Enforcing|Permissive|Disabled)$', least: 1 }, { code: 127 }],
});
const kernelQuery = command(['grubby', '--info=ALL'], {
  answers: [{ code: 0, lines: String.raw`^\w+=`, least: 1 }, { code: 127 }],
});
const policyQuery = (policy: string): FileQuery => file(`/etc/selinux/${policy}/policy`, { follow: true });

function settingOf(text: string, name: string): string | undefined {
  const line = text.split('\n').find((one) => one.startsWith(`${name}=`));
  return line?.slice(name.length + 1).trim();
}

function withSetting(text: string, name: string, value: string): string {
  if (settingOf(text, name) === value) return text;
  const lines = text.replace(/\n$/, '').split('\n');
  const isThere = lines.some((line) => line.startsWith(`${name}=`));
  const edited = lines.map((line) => (line.startsWith(`${name}=`) ? `${name}=${value}` : line));
  return `${[...edited, ...(isThere ? [] : [`${name}=${value}`])].join('\n')}\n`;
}

/** The current settings. */
interface Current {
  readonly runtime: string;
  readonly state: string | undefined;
  readonly policy: string | undefined;
  /** True if the installed kernels start with SELinux; undefined if they differ. */
  readonly kernels: boolean | undefined;
}

function currentOf(p: Params, seen: Seen): Current {
  const text = editableText(seen(editQuery(p.configfile)));
  const lines = p.update_kernel_param ? seen(kernelQuery).stdout.match(/^args=.*$/gm) : null;
  const off = (lines ?? []).filter((line) => /[" ]selinux=0[" ]/.test(line)).length;
  return {
    runtime: seen(modeQuery).stdout.trim().toLowerCase(),
    state: settingOf(text, 'SELINUX'),
    policy: settingOf(text, 'SELINUXTYPE'),
    kernels: off === 0 ? true : off === lines?.length ? false : undefined,
  };
}

const isBooted = (state: string): boolean => state !== 'disabled';

/** Reports whether the requested state needs a reboot. */
function needsReboot(p: Params, { runtime }: Current): boolean {
  return isBooted(runtime) !== isBooted(p.state);
}

function obstacle(p: Params, seen: Seen): Plan | undefined {
  const mode = seen(modeQuery);
  if (mode.code !== 0) {
    const help = 'Install it (libselinux-utils), or skip this task on hosts without SELinux';
    return refuse('`getenforce` does not report the SELinux mode', { help });
  }
  if (!seen(editQuery(p.configfile)).exists) {
    return refuse(`Unable to find file ${p.configfile}`, { help: 'Install a policy, such as selinux-policy-targeted' });
  }
  if (p.update_kernel_param && seen(kernelQuery).code !== 0) {
    return refuse('`grubby` does not report the kernel arguments', {
      help: 'Install it, or leave out update_kernel_param',
    });
  }
  if (p.policy === undefined || p.policy === currentOf(p, seen).policy || seen(policyQuery(p.policy)).exists) return;
  return refuse(`Policy ${p.policy} does not exist in /etc/selinux/`);
}

function planState(p: Params, seen: Seen, context: Context): Plan {
  const refusal = obstacle(p, seen);
  if (refusal !== undefined) return refusal;
  const now = currentOf(p, seen);
  const attributes = { mode: undefined, owner: undefined, group: undefined };
  const spec: EditSpec = { path: p.configfile, attributes, backup: false, validate: undefined, create: false };
  const config = planEdit(
    spec,
    (old) => {
      const text = withSetting(old, 'SELINUX', p.state);
      return { text: p.policy === undefined ? text : withSetting(text, 'SELINUXTYPE', p.policy), msg: 'changed' };
    },
    seen,
    context,
  );
  if (config.kind === 'refuse') return config;
  // SELinux can be disabled only at boot. Until then, the kernel uses the permissive mode.
  const runtime = p.state === 'enforcing' ? 'enforcing' : 'permissive';
  const isSet = !isBooted(now.runtime) || now.runtime === runtime;
  const changes: Change[] = [...config.changes];
  if (!isSet) changes.push(run(['setenforce', runtime === 'enforcing' ? '1' : '0'], { touches: ['selinux'] }));
  if (p.update_kernel_param && now.kernels !== isBooted(p.state)) {
    const option = isBooted(p.state) ? '--remove-args' : '--args';
    changes.push(run(['grubby', '--update-kernel=ALL', option, 'selinux=0'], { touches: ['kernel-arguments'] }));
  }
  const warnings = needsReboot(p, now) ? [`SELinux is "${p.state}" after the next reboot`] : [];
  return plan(changes, { warnings, ...(changes.length === 0 ? { why: `SELinux is ${p.state}` } : {}) });
}

function messages(p: Params, now: Current): string {
  const parts = [
    p.policy !== undefined && p.policy !== now.policy && `SELinux policy changed from '${now.policy}' to '${p.policy}'`,
    p.state !== now.runtime && !needsReboot(p, now) && `SELinux state changed from '${now.runtime}' to '${p.state}'`,
    p.state !== now.state && `Config SELinux state changed from '${now.state}' to '${p.state}'`,
  ];
  return parts.filter((part) => part !== false).join(', ');
}

export default defineModule({
  name: 'selinux',
  aliases: ['ansible.posix.selinux'],
  summary: 'Sets the mode and the policy of SELinux, now and at boot',
  examples: ['selinux:\n  policy: targeted\n  state: permissive', 'selinux:\n  state: disabled'],
  params,
  returns: z.object({
    msg: z.string().meta({ description: 'What was changed' }),
    configfile: z.string().meta({ description: 'The file' }),
    policy: z.string().nullable().meta({ description: 'Name of the policy' }),
    state: z.string().meta({ description: 'The mode' }),
    reboot_required: z.boolean().meta({ description: 'Whether the mode is reached only by a reboot' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [
    modeQuery,
    editQuery(p.configfile),
    ...(p.policy === undefined ? [] : [policyQuery(p.policy)]),
    ...(p.update_kernel_param ? [kernelQuery] : []),
  ],
  plan: (p, seen, _inputs, context) => planState(p, seen, context),
  result: (p, seen) => {
    const now = currentOf(p, seen);
    return {
      msg: messages(p, now),
      configfile: p.configfile,
      policy: p.policy ?? now.policy ?? null,
      state: p.state,
      reboot_required: needsReboot(p, now),
    };
  },
});
