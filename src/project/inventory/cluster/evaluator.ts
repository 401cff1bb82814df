import { settings } from '../../../cluster/model/settings/all.ts';
import type { SettingPath } from '../../../cluster/model/settings/problem.ts';
import type { Diagnostic } from '../../../core/diagnostic.ts';
import { addTo } from '../../../core/lists-by-key.ts';
import { once, perObject } from '../../../core/memo.ts';
import { isMapping, keyText, type Value } from '../../../core/value.ts';
import type { ExprError, Request } from '../../../language/expr/api.ts';
import { toText } from '../../../language/expr/runtime/text.ts';
import { constantOf } from '../../../language/vars/constant.ts';
import { evaluateTerm } from '../../../language/vars/evaluate.ts';
import type { Term, Variable, Variables } from '../../../language/vars/term.ts';
import { inventoryScope, layersOutsidePlays, type Surroundings } from '../host-scope.ts';
import type { Inventory } from '../model.ts';
import type { Definition, Definitions } from './definitions.ts';
import { lookupsFrom } from './lookups.ts';

/** What settings are read from. */
export interface Origin {
  readonly inventory: Inventory;
  readonly around: Surroundings;
  /** The folder of the inventory, at which lookups of files begin. */
  readonly folder: string;
  /** True if a file of the inventory could not be opened or run, so that any variable may be defined there. */
  readonly isPartial: boolean;
}

export interface Findings {
  readonly diagnostics: Diagnostic[];
  readonly requests: Request[];
}

const termsOf = ({ term, replaces }: Variable): readonly Term[] => [...(replaces ? termsOf(replaces) : []), term];

/** All hosts of a group share its layers, which may hold thousands of other variables. */
export const settingsIn = perObject((layer: Variables) =>
  [...layer].flatMap(([name, variable]) => {
    const setting = settings.get(name);
    return setting === undefined ? [] : termsOf(variable).map((term) => ({ setting, term }));
  }),
);

/** Evaluates the settings and other variables of a host. Adds errors and unanswered lookups to `found`. */
export function evaluator(
  { inventory, around, folder, isPartial }: Origin,
  host: string,
  found: Findings = { diagnostics: [], requests: [] },
) {
  const layers = layersOutsidePlays(inventory, host, around.extra);
  const lookups = lookupsFrom(folder, around.answer);
  const scope = once(() => inventoryScope(inventory, host, { ...around, answer: lookups.answer }));
  const failure = (name: string, { reason, message, at }: ExprError): Diagnostic => ({
    code: reason === 'unknown' || (reason === 'undefined' && isPartial) ? 'vars/vault-locked' : 'cluster/bad-value',
    severity: 'error',
    message: `Cannot evaluate "${name}" of the host "${host}": ${message}`,
    at,
    help:
      reason === 'lookup'
        ? 'A lookup in a setting searches from the folder of the inventory'
        : 'A setting may use the inventory, -e and lookups, but no facts and no variables of plays',
  });
  const evaluate = (name: string, whole: Term): Definition => {
    const unknown: SettingPath[] = [];
    const valueOf = (term: Term, path: SettingPath): Value => {
      const constant = constantOf(term);
      if (constant !== undefined) return constant;
      if (term.kind === 'list') return term.items.map((item, index) => valueOf(item, [...path, index]));
      if (term.kind === 'mapping')
        return new Map(
          term.entries.map((entry) => {
            const key = valueOf(entry.key, path);
            return [key, valueOf(entry.value, [...path, keyText(key)])];
          }),
        );
      const outcome = evaluateTerm(term, scope());
      if (outcome.kind === 'value') return outcome.value;
      if (outcome.kind === 'needs') found.requests.push(...outcome.requests.map(lookups.next));
      else found.diagnostics.push(failure(name, outcome.error));
      unknown.push(path);
      return '';
    };
    return { term: whole, value: valueOf(whole, [name]), unknown };
  };
  const termOf = (name: string): Term | undefined => layers.findLast((layer) => layer.has(name))?.get(name)?.term;
  return {
    termOf,
    definitions: (perHost: boolean): Definitions => {
      const terms = new Map<string, Term[]>();
      for (const { setting, term } of layers.flatMap(settingsIn))
        if (setting.perHost === perHost) addTo(terms, setting.name, term);
      return new Map([...terms].map(([name, all]) => [name, effective(all, (term) => evaluate(name, term))]));
    },
    every: (name: string): readonly Definition[] =>
      layers.flatMap(settingsIn).flatMap(({ setting, term }) => (setting.name === name ? evaluate(name, term) : [])),
    /** Undefined if the variable is not set, or if its value is not known. */
    text: (name: string): string | undefined => {
      const term = termOf(name);
      if (term === undefined) return undefined;
      const { value, unknown } = evaluate(name, term);
      return value === null || unknown.length > 0 ? undefined : toText(value);
    },
  };
}

/** Evaluates from the strongest definition down to the first that is no mapping, which hides all weaker ones. */
function effective(terms: readonly Term[], evaluate: (term: Term) => Definition): readonly Definition[] {
  const definitions: Definition[] = [];
  for (const term of terms.toReversed()) {
    const definition = evaluate(term);
    definitions.unshift(definition);
    if (!isMapping(definition.value)) break;
  }
  return definitions;
}
