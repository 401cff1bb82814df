import { foreignInputs } from '../../../cluster/model/settings/names.ts';
import { settings } from '../../../cluster/model/settings/all.ts';
import { didYouMean } from '../../../core/suggest.ts';
import { everyLayer } from './sources.ts';
import type { Term, Variables } from '../../../language/vars/term.ts';
import type { Loading } from '../loading.ts';
import type { DeclaredOperation } from '../tree.ts';
import { isReadByVariable, placeOfName } from './cluster-settings.ts';
import type { PlayScope } from './world.ts';

/**
 * Refuses each name of `-e` that means nothing to the operations: "-e node=w1" or "-e dry_run=true" would be ignored, and
 * the run would change the whole cluster. `accounted` are the names that the check of the settings has judged.
 */
export function checkOperationInputs(
  loading: Loading,
  operations: readonly DeclaredOperation[],
  scopes: readonly PlayScope[],
  accounted: ReadonlySet<string>,
): void {
  const { inventory, extraVars } = loading.options;
  if (extraVars === undefined) return;
  const inputs = [...new Set(operations.flatMap((one) => [...one.inputs.keys()]))];
  const layers: readonly Variables[] = inventory === undefined ? [] : [...everyLayer(inventory)];
  const isKnown = (name: string): boolean =>
    inputs.includes(name) ||
    settings.has(name) ||
    accounted.has(name) ||
    (name.startsWith('ansible_') && !foreignInputs.has(name)) ||
    scopes.some(({ play, readNames }) => play.operation === undefined && readNames.has(name));
  const isOfInventory = (name: string): boolean =>
    layers.some((layer) => layer.has(name)) || isReadByVariable(name, new Set([...layers, extraVars]));
  for (const [name, { term }] of extraVars) {
    const instead = foreignInputs.get(name);
    if (isKnown(name)) continue;
    if (instead === undefined && isOfInventory(name)) {
      // "-e" outranks even what a task has registered.
      if (shippedIn(loading, scopes).some((one) => sets(one, name, layers))) refuseInternal(loading, name, term);
      continue;
    }
    const listed = inputs.length === 0 ? 'It has no inputs' : `Its inputs are ${inputs.join(', ')}`;
    loading.report.error(
      'cluster/unknown-input',
      placeOfName(name, term.at),
      `"${name}" is not an input of ${operations.map((one) => one.name).join(' or ')}, a setting or a variable of the inventory`,
      instead ??
        didYouMean(name, [...inputs, ...settings.keys()]) ??
        `${listed}. "hlb doc settings" lists the settings`,
    );
  }
}

/** Refuses inventory variables that would replace the defaults of hlb's own roles, and could thereby turn off a check. */
export function checkInternalVariables(loading: Loading, scopes: readonly PlayScope[]): void {
  const { inventory } = loading.options;
  const roles = shippedIn(loading, scopes).flatMap((one) => [...one.checkedRoles]);
  if (inventory === undefined || roles.length === 0) return;
  const names = new Set(roles.flatMap((role) => [...role.defaults.keys()].filter((key) => key.startsWith(role.name))));
  for (const [name, { term }] of everyLayer(inventory).flatMap((layer) => [...layer]))
    if (names.has(name)) refuseInternal(loading, name, term);
}

function shippedIn({ options }: Loading, scopes: readonly PlayScope[]): readonly PlayScope[] {
  const declared = scopes.filter(({ play }) => play.operation !== undefined);
  const shipped = declared.length === 0 ? [] : (options.commonPlaybooks?.() ?? []);
  return declared.filter(({ play }) => shipped.includes(play.operation?.name ?? ''));
}

/** Reports whether a play, a role or a task gives a variable a value. The inventory's values are among the sources too. */
function sets({ world, sources, layers }: PlayScope, name: string, inventory: readonly Variables[]): boolean {
  const given = new Set(inventory.flatMap((layer) => layer.get(name)?.term.at ?? []));
  const found = [world.global, sources].flatMap((all) => all.get(name) ?? []);
  return [...layers].some((layer) => layer.has(name)) || found.some(({ at }) => at !== undefined && !given.has(at));
}

function refuseInternal({ report }: Loading, name: string, { at }: Term): void {
  const help = 'Rename or remove the variable. Only --allow overrides a refusal';
  report.error('cluster/unknown-input', placeOfName(name, at), `"${name}" is an internal variable`, help);
}
