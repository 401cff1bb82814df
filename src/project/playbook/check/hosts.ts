import { oneSlipAway } from '../../../core/near.ts';
import type { Location } from '../../../core/source.ts';
import { didYouMean, fold } from '../../../core/suggest.ts';
import type { Value } from '../../../core/value.ts';
import { emptyEnvironment } from '../../../language/expr/session.ts';
import { isLocalhost } from '../../inventory/address.ts';
import type { Inventory } from '../../inventory/model.ts';
import { splitPattern } from '../../inventory/pattern-text.ts';
import { hostsOf } from '../../inventory/relations.ts';
import { evaluateFormula } from '../../../language/vars/evaluate.ts';
import type { Term } from '../../../language/vars/term.ts';
import { literalOfTerm } from '../read/text.ts';
import type { Play, Task } from '../tree.ts';
import type { Use } from '../evaluated.ts';
import { argument } from './definitions.ts';
import { isEmpty, type World } from './world.ts';

/**
 * Reports parts of `hosts:` that match neither a host nor a group, unless an earlier task may have added it. Returns true if
 * one of them is an error.
 */
export function checkHosts(world: World, play: Play): boolean {
  const { inventory } = world.loading.options;
  if (inventory === undefined || isEmpty(inventory)) return false;
  const terms = play.hosts.kind === 'list' ? play.hosts.items : [play.hosts];
  const wrong = terms.flatMap((term) => {
    const text = literalOfTerm(term) ?? computedOf(world, inventory, play, term);
    const parts = text === undefined ? [] : splitPattern(text);
    return parts.filter((part) => checkPart(world, inventory, play, part, partOf(term.at, part)));
  });
  return wrong.length > 0;
}

/** Evaluates a pattern that uses only the inventory's groups and plain variables of the play. */
function computedOf(world: World, inventory: Inventory, play: Play, term: Term): string | undefined {
  if (term.kind !== 'template' || world.openGroups || world.addedGroups.size > 0) return undefined;
  const groups: Value = new Map(
    [...inventory.groups.keys()].map((name): [Value, Value] => [name, [...hostsOf(inventory, name)]]),
  );
  const valueOf = (name: string): Value | undefined => {
    if (name === 'groups') return groups;
    const variable = world.loading.options.extraVarNames.includes(name) ? undefined : play.vars.get(name);
    return variable?.term.kind === 'constant' && play.varsFiles.length === 0 ? variable.term.value : undefined;
  };
  const { names } = term.template;
  if (names.computed || names.lookups || names.variables.some(({ name }) => valueOf(name) === undefined))
    return undefined;
  const outcome = evaluateFormula(term.template, { ...emptyEnvironment, resolve: valueOf });
  return outcome.kind === 'value' && typeof outcome.value === 'string' ? outcome.value : undefined;
}

/** Returns the location of a part of a pattern, or of the whole pattern if the part is not written literally. */
function partOf(at: Location, part: string): Location {
  const index = at.source.text.slice(at.start, at.end).indexOf(part);
  return index === -1 ? at : { source: at.source, start: at.start + index, end: at.start + index + part.length };
}

/** Reports whether a play puts its hosts into a group, as Kubespray does for inventories with the former name of that group. */
function fillsGroup(play: Play, group: string): boolean {
  return play.sections.some(({ entries }) =>
    entries.some((one) => one.kind === 'task' && one.module.name === 'group_by' && argument(one, 'key') === group),
  );
}

function checkPart(world: World, inventory: Inventory, play: Play, part: string, at: Location): boolean {
  const isExcluded = part.startsWith('!');
  const name = part.replace(/^[!&]/, '').replace(/\[-?\d+(?:[:-]-?\d*)?\]$/, '');
  if (name.startsWith('~') || /[*?[\]@]/.test(name) || isKnown(world, inventory, name)) return false;
  const message = `No host or group of the inventory is named "${name}"`;
  const names = [...inventory.groups.keys(), ...inventory.hosts.keys()].filter((one) => !fillsGroup(play, one));
  const help = didYouMean(name, names);
  // A play for a group that some inventories lack is skipped, as in Ansible. Excluding an unknown name has no effect.
  const isTypo = oneSlipAway(name, names, 3) !== undefined || isOtherSpelling(name, names);
  const isWrong = !isExcluded && (isTypo || world.loading.options.needsHosts === true);
  const hint = isExcluded || isWrong ? undefined : 'A play without hosts is skipped';
  world.loading.report[isWrong ? 'error' : 'warning']('playbook/unknown-host-pattern', at, message, help ?? hint);
  return isWrong;
}

/** Returns true if a name differs from a known one only in case, or in "-" for "_". */
function isOtherSpelling(name: string, names: readonly string[]): boolean {
  return names.some((one) => fold(one) === fold(name));
}

function isKnown(world: World, inventory: Inventory, name: string): boolean {
  return (
    inventory.groups.has(name) ||
    inventory.hosts.has(name) ||
    isLocalhost(name) ||
    world.openGroups ||
    world.addedGroups.has(name)
  );
}

/**
 * Reports a `delegate_to` that resembles the name of a known host. Other unknown names are allowed, because tasks can
 * be delegated to hosts outside the inventory.
 */
export function checkDelegate(world: World, { keywords: { delegateTo } }: Task): void {
  const { inventory } = world.loading.options;
  const name = literalOfTerm(delegateTo);
  if (inventory === undefined || delegateTo === undefined || name === undefined) return;
  if (isEmpty(inventory) || isKnown(world, inventory, name)) return;
  const near = oneSlipAway(name, ['localhost', ...inventory.hosts.keys()]);
  if (near === undefined) return;
  const message = `The inventory has no host "${name}", and there is one with nearly the same name`;
  world.loading.report.warning('playbook/unknown-host', delegateTo.at, message, `Did you mean "${near}"?`);
}

/** Reports `groups.x` and `hostvars['x']` if the inventory does not have the name. */
export function checkGroupUse(world: World, use: Use, isGuarded: boolean): void {
  const { inventory } = world.loading.options;
  const [name] = use.path;
  if (
    inventory === undefined ||
    isEmpty(inventory) ||
    name === undefined ||
    isGuarded ||
    world.open ||
    world.openGroups
  )
    return;
  const isAdded = world.addedGroups.has(name);
  if (use.name === 'groups' && !inventory.groups.has(name) && !isAdded && !mappingMethods.has(name)) {
    world.loading.report.error(
      'playbook/unknown-group',
      use.at,
      `The inventory has no group "${name}"`,
      didYouMean(name, inventory.groups.keys()) ?? 'Read it with "| default([])" where it may be missing',
    );
  }
  const index = Number(use.path[1]);
  const group = use.name === 'groups' && !isAdded ? inventory.groups.get(name) : undefined;
  const count = group === undefined ? 0 : hostsOf(inventory, name).length;
  if (group !== undefined && Number.isInteger(index) && (index >= count || index < -count)) {
    world.loading.report.error(
      'playbook/unknown-host',
      use.at,
      `The group "${name}" has ${count === 1 ? 'one host' : `${count} hosts`}, and this asks for the one at ${index}`,
      'The first has the index 0; guard it with "when" where the group may be smaller',
    );
  }
  if (
    use.name === 'hostvars' &&
    !inventory.hosts.has(name) &&
    !isLocalhost(name) &&
    !isAdded &&
    !mappingMethods.has(name)
  ) {
    world.loading.report.error(
      'playbook/unknown-host',
      use.at,
      `The inventory has no host "${name}"`,
      didYouMean(name, inventory.hosts.keys()),
    );
  }
}

const mappingMethods = new Set(['get', 'items', 'keys', 'values']);
