import type { Term } from '../../../language/vars/term.ts';
import type { Loading } from '../loading.ts';

/** Modules that run partly on the controller. Ansible does not support `async` for them. */
const attended = new Set([
  'add_host',
  'assemble',
  'assert',
  'async_status',
  'copy',
  'debug',
  'fail',
  'fetch',
  'group_by',
  'include_vars',
  'pause',
  'raw',
  'reboot',
  'script',
  'set_fact',
  'set_stats',
  'synchronize',
  'template',
  'unarchive',
  'validate_argument_spec',
  'wait_for_connection',
]);

export function supportsBackground(module: string): boolean {
  return !attended.has(module);
}

/** Reports `async` on a module that does not support it. Such a task would fail in every run. */
export function checkBackground(loading: Loading, action: string, module: string, async: Term | undefined): void {
  if (async?.kind !== 'constant' || supportsBackground(module)) return;
  const { value } = async;
  const isAsked = typeof value === 'bigint' || typeof value === 'number' ? value > 0 : Number(value) > 0;
  if (!isAsked) return;
  loading.report.error(
    'playbook/no-background',
    async.at,
    `"${action}" cannot run in the background`,
    'This module works partly on the controller; remove "async"',
  );
}
