import { removedInputs, removedSettings } from '../../cluster/settings/names.ts';
import { settings } from '../../cluster/settings/all.ts';
import { didYouMean } from '../../core/suggest.ts';
import { everyLayer } from './sources.ts';
import type { Variables } from '../../vars/term.ts';
import type { Loading } from '../loading.ts';
import type { DeclaredOperation } from '../tree.ts';
import { isReadByVariable, placeOfName } from './cluster-settings.ts';
import type { PlayScope } from './world.ts';

/**
 * Refuses each name of `-e` that means nothing to the operations: "-e node=w1" or "-e dry_run=true" would be ignored, and
 * the run would change the whole cluster. `accounted` are the names that the check of the settings has judged.
 */
export function checkOperationInputs(
  { options: { inventory, extraVars }, report }: Loading,
  operations: readonly DeclaredOperation[],
  scopes: readonly PlayScope[],
  accounted: ReadonlySet<string>,
): void {
  if (extraVars === undefined) return;
  const inputs = [...new Set(operations.flatMap((one) => [...one.inputs.keys()]))];
  const layers: readonly Variables[] = inventory === undefined ? [] : [...everyLayer(inventory)];
  const isKnown = (name: string): boolean =>
    inputs.includes(name) ||
    settings.has(name) ||
    accounted.has(name) ||
    name.startsWith('ansible_') ||
    scopes.some(({ play, readNames }) => play.operation === undefined && readNames.has(name));
  const isOfInventory = (name: string): boolean =>
    layers.some((layer) => layer.has(name)) || isReadByVariable(name, new Set([...layers, extraVars]));
  for (const [name, { term }] of extraVars) {
    const successor = removedInputs.get(name) ?? removedSettings.get(name);
    if (isKnown(name) || (successor === undefined && isOfInventory(name))) continue;
    const listed = inputs.length === 0 ? 'It has no inputs' : `Its inputs are ${inputs.join(', ')}`;
    report.error(
      'cluster/unknown-input',
      placeOfName(name, term.at),
      `"${name}" is not an input of ${operations.map((one) => one.name).join(' or ')}, a setting or a variable of the inventory`,
      successor ??
        didYouMean(name, [...inputs, ...settings.keys()]) ??
        `${listed}. "hlb doc settings" lists the settings`,
    );
  }
}

/** Refuses inventory variables that would replace the defaults of hlb's own roles, and could thereby turn off a check. */
export function checkInternalVariables({ options, report }: Loading, scopes: readonly PlayScope[]): void {
  const declared = scopes.filter(({ play }) => play.operation !== undefined);
  if (options.inventory === undefined || declared.length === 0) return;
  const shipped = options.commonPlaybooks?.() ?? [];
  const roles = declared.flatMap((one) =>
    shipped.includes(one.play.operation?.name ?? '') ? [...one.checkedRoles] : [],
  );
  const names = new Set(roles.flatMap((role) => [...role.defaults.keys()].filter((key) => key.startsWith(role.name))));
  const help = 'Rename or remove the variable. Only --allow overrides a refusal';
  for (const [name, { term }] of everyLayer(options.inventory).flatMap((layer) => [...layer]))
    if (names.has(name))
      report.error('cluster/unknown-input', placeOfName(name, term.at), `"${name}" is an internal variable`, help);
}
