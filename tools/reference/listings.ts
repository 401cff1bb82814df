import { allowableCodes, faults, obstacles, risks } from '../../src/cluster/model/finding-codes.ts';
import { exitCodes } from '../../src/core/exit-codes.ts';
import { filters } from '../../src/language/expr/filters/registry.ts';
import { functions } from '../../src/language/expr/globals.ts';
import { lookups } from '../../src/language/expr/lookups/registry.ts';
import { tests } from '../../src/language/expr/tests/registry.ts';
import { builtinGuards } from '../../src/cluster/guards/registry.ts';
import { builtinModules, isPublic, moduleGroups } from '../../src/project/builtin-modules.ts';
import { keywords } from '../../src/project/playbook/keywords.ts';
import type { CodeEntry } from '../../src/core/diagnostic.ts';
import { guardPage, modulePage } from '../../src/cli/reference/module-page.ts';
import type { Page } from '../../src/cli/reference/page.ts';
import { type Described, definitionRow, keywordRow } from '../../src/cli/reference/pages.ts';
import { settingsPage } from '../../src/cli/reference/settings-page.ts';
import { limitsPage } from './limits-page.ts';

/** Returns every page of the reference, by its path below docs/reference without the extension. */
export function referencePages(explanations: ReadonlyMap<string, CodeEntry>): ReadonlyMap<string, Page> {
  return new Map<string, Page>([
    ['settings', settingsPage()],
    ['modules', modulesPage()],
    ...builtinModules.filter(isPublic).map((module) => [`modules/${module.name}`, modulePage(module)] as const),
    ['guards', guardsPage()],
    ...builtinGuards.map((guard) => [`guards/${guard.name}`, guardPage(guard)] as const),
    ['filters', definitionsPage('Filters', 'A filter stands behind a bar: `value | name(arguments)`.', filters.all)],
    ['tests', definitionsPage('Tests', 'A test follows `is`: `value is name(arguments)`.', tests.all)],
    ['lookups', definitionsPage('Lookups', "A lookup is called by name: `lookup('name', …)`.", lookups.all)],
    ['functions', definitionsPage('Functions', 'Functions that every template can call.', functions)],
    ['keywords', keywordsPage()],
    ['diagnostics', diagnosticsPage(explanations)],
    ['findings', findingsPage()],
    ['exit-codes', exitCodesPage()],
    ['limits', limitsPage()],
  ]);
}

function modulesPage(): Page {
  return {
    title: 'Modules',
    parts: [
      {
        kind: 'text',
        text: 'Beside them, `include_tasks`, `import_tasks`, `include_role` and `import_role` name other files.',
      },
      ...Object.entries(moduleGroups).flatMap(([group, modules]): Page['parts'] => [
        { kind: 'heading', text: group },
        {
          kind: 'table',
          head: ['module', 'what it does'],
          rows: modules.filter(isPublic).map(({ name, summary }) => [`[${name}](modules/${name}.md)`, summary]),
        },
      ]),
    ],
  };
}

function guardsPage(): Page {
  const rows = builtinGuards.map(({ name, summary }) => [`[${name}](guards/${name}.md)`, summary]);
  return { title: 'Guards', parts: [{ kind: 'table', head: ['guard', 'what it asks'], rows }] };
}

function definitionsPage(title: string, text: string, all: readonly Described[]): Page {
  const sorted = all.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  return {
    title,
    parts: [
      { kind: 'text', text },
      { kind: 'table', head: ['name', 'arguments', 'meaning'], rows: sorted.map(definitionRow) },
    ],
  };
}

function keywordsPage(): Page {
  return {
    title: 'Keywords',
    parts: [{ kind: 'table', head: ['keyword', 'where', 'type', 'meaning'], rows: keywords.map(keywordRow) }],
  };
}

function diagnosticsPage(explanations: ReadonlyMap<string, CodeEntry>): Page {
  const rows = [...explanations].map(([code, { title, explanation }]) => [`\`${code}\``, title, explanation]);
  return {
    title: 'Diagnostics',
    parts: [
      { kind: 'text', text: '`hlb explain CODE` prints one of them.' },
      { kind: 'table', head: ['code', 'what', 'what to do'], rows },
    ],
  };
}

const meanings: Readonly<Record<keyof typeof exitCodes, string>> = {
  ok: 'All went well.',
  internal: 'A bug of hlb.',
  failed: 'A host failed.',
  refused:
    'A check, a guard or a lock refused the work, or it was not confirmed; earlier batches may have changed hosts. From `hlb plan`, `status` and `doctor`: something is broken, missing or would be refused. From `hlb apply --plan`: the saved plan is out of date. From `hlb adopt`: hlb does not support the cluster, and wrote only the report.',
  unreachable:
    'A host could not be reached, and none failed. `hlb plan`, `hlb apply` and the operations exit with 3 instead if an unreachable node blocks them from the start.',
  badInput: 'Bad input; nothing was connected to.',
  pending:
    'Work remains after `hlb apply`, a `--deadline`, or "no" in a pause. With `--exit-code`: changes are pending or unknown, or there is drift.',
  interrupted: 'Interrupted.',
};

function findingsPage(): Page {
  const rows = Object.entries({ ...faults, ...risks, ...obstacles }).map(([code, meaning]) => [
    `\`${code}\``,
    meaning,
    allowableCodes.includes(code) ? 'yes' : 'no',
  ]);
  const change = ['`change:NAME`', 'hlb removes, stops or replaces this package, unit or file of yours.', 'yes'];
  return {
    title: 'Refusals and their codes',
    parts: [{ kind: 'table', head: ['code', 'meaning', '`--allow`'], rows: [...rows, change] }],
  };
}

function exitCodesPage(): Page {
  return { title: 'Exit codes', parts: [{ kind: 'table', head: ['code', 'meaning'], rows: exitCodeRows() }] };
}

/** Returns every exit code with its meaning. */
export function exitCodeRows(): readonly (readonly string[])[] {
  return Object.entries(meanings).flatMap(([name, meaning]) =>
    Object.entries(exitCodes).flatMap(([key, code]) => (key === name ? [[String(code), meaning]] : [])),
  );
}
