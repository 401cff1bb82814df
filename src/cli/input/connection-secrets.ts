import { passwordsIn } from '../../cluster/containerd/registries.ts';
import { toJson } from '../../core/value.ts';
import { type ConnectionVariable, connectionVariables } from '../../engine/connection/connection-variables.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import { constantOf } from '../../language/vars/constant.ts';
import type { Variables } from '../../language/vars/term.ts';

/** The connection variables that hold a password or a passphrase. */
export const secretVariables: readonly string[] = Object.values<ConnectionVariable>(connectionVariables).flatMap(
  ({ names, secret }) => (secret === true ? names : []),
);

/**
 * Returns the passwords of all hosts, also those that nobody encrypted. A task can show the variables of a host before
 * hlb connects to it, or without ever doing so.
 */
export function connectionSecrets({ hosts, groups, spare }: Inventory, extraVars: Variables): readonly string[] {
  const layers = [
    extraVars,
    ...[...hosts.values(), ...groups.values()].flatMap(({ vars }) => vars),
    ...[...(spare?.hosts.values() ?? []), ...(spare?.groups.values() ?? [])].flat(),
  ];
  return layers.flatMap((layer) => [
    ...secretVariables.flatMap((name) => {
      const term = layer.get(name)?.term;
      return term?.kind === 'constant' && term.value !== null ? [toText(term.value)] : [];
    }),
    ...registryPasswords(layer),
  ]);
}

/** A value with templates is registered when a run computes `hlb_node`. */
function registryPasswords(layer: Variables): readonly string[] {
  const term = layer.get('registries')?.term;
  return term === undefined ? [] : passwordsIn(toJson(constantOf(term) ?? null));
}
