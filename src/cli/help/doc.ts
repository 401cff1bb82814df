import { foreignInputs } from '../../cluster/model/settings/names.ts';
import { settings } from '../../cluster/model/settings/all.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { didYouMean } from '../../core/suggest.ts';
import { filters } from '../../language/expr/filters/registry.ts';
import { functions } from '../../language/expr/globals.ts';
import { lookups } from '../../language/expr/lookups/registry.ts';
import { tests } from '../../language/expr/tests/registry.ts';
import { builtinGuards } from '../../cluster/guards/registry.ts';
import { builtinModules, isPublic } from '../../project/builtin-modules.ts';
import { findKeyword, keywords } from '../../project/playbook/keywords.ts';
import { refuse } from '../diagnostics.ts';
import { createModules } from '../input/modules.ts';
import { problem } from '../problem.ts';
import { guardPage, modulePage } from '../reference/module-page.ts';
import { type Page, plainText } from '../reference/page.ts';
import { definitionPage, keywordPage } from '../reference/pages.ts';
import { settingPage, settingsPage } from '../reference/settings-page.ts';
import type { System } from '../../system/system.ts';
import { shippedPlaybooks } from '../shipped-playbooks.ts';
import { playbookPage } from './playbooks.ts';

/** Runs `hlb doc [NAME]`: prints all pages for a name, or lists all names. */
export function doc(name: string | undefined, system: System): number {
  if (name === undefined) {
    for (const [kind, names] of allNames())
      system.out.write(`${kind}\n${names.toSorted().join('\n')}\n\n`.replaceAll(/\n(?=\w)/g, '\n  '));
    return exitCodes.ok;
  }
  const pages = pagesOf(name);
  if (pages.length > 0) {
    system.out.write(pages.map(plainText).join('\n'));
    return exitCodes.ok;
  }
  const help =
    foreignInputs.get(name) ?? didYouMean(name, [...allNames().values()].flat()) ?? '"hlb doc" lists all names';
  return refuse([problem('cli/unknown-name', `hlb has nothing with the name "${name}"`, help)], system);
}

/** Words that operators search for, with the beginning of the names of their settings. */
const topics = new Map(Object.entries({ dns: 'dns_', haproxy: 'lb_', balancer: 'lb_', lb: 'lb_' }));

function pagesOf(name: string): readonly Page[] {
  const module = createModules().find(name);
  const keyword = findKeyword(name);
  const found = { filter: filters.get(name), test: tests.get(name), lookup: lookups.get(name) };
  const guard = builtinGuards.find((one) => one.name === name);
  const called = functions.find((one) => one.name === name);
  const setting = settings.get(name);
  const prefix = topics.get(name);
  const topic = prefix === undefined ? [] : [...settings.values()].filter((one) => one.name.startsWith(prefix));
  return [
    ...topic.map(settingPage),
    ...shippedPlaybooks().flatMap((one) => (one.name === name ? playbookPage(one) : [])),
    ...(name === 'settings' ? [settingsPage()] : []),
    ...(setting === undefined ? [] : [settingPage(setting)]),
    ...(module === undefined ? [] : [modulePage(module)]),
    ...(guard === undefined ? [] : [guardPage(guard)]),
    ...(keyword === undefined ? [] : [keywordPage(keyword)]),
    ...Object.entries(found).flatMap(([kind, one]) => (one === undefined ? [] : [definitionPage(kind, one)])),
    ...(called === undefined ? [] : [definitionPage('function', called)]),
  ];
}

/** Returns the names of all pages, by kind. */
export function allNames(): ReadonlyMap<string, readonly string[]> {
  return new Map<string, readonly string[]>([
    ['settings', ['settings', ...settings.keys()]],
    ['playbooks', shippedPlaybooks().map(({ name }) => name)],
    ['modules', builtinModules.filter(isPublic).map((module) => module.name)],
    ['guards', builtinGuards.map((guard) => guard.name)],
    ['keywords', keywords.map((keyword) => keyword.name)],
    ['filters', filters.names],
    ['tests', tests.names],
    ['lookups', lookups.names],
    ['functions', functions.map((one) => one.name)],
  ]);
}
