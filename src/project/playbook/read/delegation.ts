import type { Module } from '../../../modules/contract/define.ts';
import type { Loading } from '../loading.ts';
import type { Keywords } from '../tree.ts';

const here = new Set<unknown>(['localhost', '127.0.0.1', '::1']);

/**
 * In Ansible, `synchronize` writes to the host of the play wherever it is delegated to: `delegate_to` names the host that
 * the files come from. The controller is that host anyway; any other one is refused, since hlb would write to it.
 */
export function withoutDelegation(loading: Loading, module: Module, keywords: Keywords): Keywords {
  const { delegateTo, ...others } = keywords;
  if (module.name !== 'synchronize' || delegateTo === undefined) return keywords;
  if (delegateTo.kind !== 'constant' || !here.has(delegateTo.value)) {
    loading.report.error(
      'playbook/refused-keyword',
      delegateTo.at,
      '"delegate_to" cannot be used with synchronize, which copies only between the controller and the host',
      'Within one host use copy with remote_src: true; between two hosts fetch the files first',
    );
  }
  return others;
}
