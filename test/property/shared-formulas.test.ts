import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fromData, isMapping, type Json, type JsonObject } from '../../src/core/value.ts';
import type { Answer, Environment, Template } from '../../src/language/expr/api.ts';
import { compileTemplate } from '../../src/language/expr/compile.ts';
import { evaluateTemplate } from '../../src/language/expr/evaluate.ts';
import { shared } from '../../src/language/vars/shared.ts';
import { environment, placeIn } from '../rig/expr-environment.ts';

function templateOf(text: string): Template {
  const compiled = compileTemplate(text, placeIn(text));
  if (!compiled.ok) throw new Error(`Cannot compile ${text}`);
  return compiled.value;
}

/** Hosts at the same moment get the same object, as they do for a file. At a later moment, the answer is still missing. */
const answers = ['0', '1'].map((text): Answer => ({ kind: 'text', text }));

/** `moment` decides the time, the random numbers and the answers of lookups. */
function hostWith(variables: JsonObject, moment = 0): Environment {
  const mapping = fromData(variables);
  if (!isMapping(mapping)) throw new Error('Expected a mapping');
  return {
    ...environment(mapping, { now: moment * 1000, env: { E: String(moment) } }),
    random: () => moment / 3,
    answer: () => answers[moment],
  };
}

const alone = (template: Template, env: Environment) => evaluateTemplate(template, env, { native: true });

const piece = fc.constantFrom(
  '{{ a }}',
  '{{ b.x }}',
  '{{ a[0] }}',
  '{{ a | default(b) }}',
  '{{ b.x | default("none") }}',
  '{{ c is defined }}',
  '{{ a if c == 1 else b }}',
  '{{ a | length }}',
  '{% for key in b %}{{ key }}{% endfor %}',
  '{% set _ = a.append(c) %}{{ a }}',
  '{{ lookup("env", "E") }}',
  '{{ lookup("varnames", ".") }}',
  '{{ now(utc=true).second }}',
  '{{ 100 | random }}',
);
const leaf = fc.constantFrom<Json>(1, 2, null, '{{ c }}', '{{ missing }}', '{{ lookup("env", "E") }}');
const value = fc.oneof(leaf, fc.array(leaf, { maxLength: 2 }), fc.dictionary(fc.constantFrom('x', 'y'), leaf));
const variables = fc.record({ a: value, b: value, c: fc.constantFrom(1, 2) }, { requiredKeys: [] });

describe('a template that hosts share', () => {
  it('has the same outcome on each host as if only that host evaluated it', () => {
    const hosts = fc.array(fc.tuple(variables, fc.nat(2)), { minLength: 2, maxLength: 8 });
    fc.assert(
      fc.property(fc.array(piece, { minLength: 1, maxLength: 2 }), variables, hosts, (pieces, common, all) => {
        const [template, evaluate] = [templateOf(pieces.join('')), shared(alone)];
        for (const [own, moment] of all) {
          const env = hostWith({ ...common, ...own }, moment);
          expect(evaluate(template, env)).toEqual(alone(template, env));
        }
      }),
      { numRuns: 3_000 },
    );
  });

  it('is evaluated once for hosts that differ only in what it does not read', () => {
    const [template, evaluate] = [templateOf('port {{ web.port }}'), shared(alone)];
    const on = (name: string) => evaluate(template, hostWith({ name, base: 80, web: { port: '{{ base }}', name } }));
    expect(on('h1')).toBe(on('h2'));
  });

  it('is evaluated once for hosts that get the same answer, also if each must ask for it first', () => {
    const [template, evaluate] = [templateOf('{{ lookup("file", "a.yml") | from_yaml }}'), shared(alone)];
    const asked = () => [evaluate(template, hostWith({}, 2)), evaluate(template, hostWith({}))];
    const [first, second] = [asked(), asked()];
    expect(second.map(({ kind }) => kind)).toEqual(['needs', 'value']);
    expect(second[1]).toBe(first[1]);
  });
});

describe('the attempt to share a template', () => {
  // A second read of `hostvars[x].y` would draw other random numbers, and double the work at each level of variables.
  it('reads the same variables as the evaluation alone, each once', () => {
    fc.assert(
      fc.property(piece, variables, variables, (text, first, second) => {
        const [template, evaluate] = [templateOf(text), shared(alone)];
        const namesReadBy = (how: typeof alone): readonly string[] => {
          const env = hostWith({ ...first, ...second });
          const names: string[] = [];
          const resolve: Environment['resolve'] = (name) => {
            names.push(name);
            return env.resolve(name);
          };
          how(template, { ...env, resolve });
          return names;
        };
        evaluate(template, hostWith(first));
        expect(namesReadBy(evaluate)).toEqual([...new Set(namesReadBy(alone))]);
      }),
      { numRuns: 1_000 },
    );
  });

  it('succeeds for a long loop whose body reads the same variables', () => {
    const [template, evaluate] = [templateOf('{% for i in range(5000) %}{{ web.port }}{% endfor %}'), shared(alone)];
    const env = hostWith({ base: 80, web: { port: '{{ base }}' } });
    expect(evaluate(template, env)).toBe(evaluate(template, env));
  });

  it('is given up if it would hold thousands of reads in memory', () => {
    const [template, evaluate] = [templateOf('{{ numbers | sum }}'), shared(alone)];
    const env = hostWith({ numbers: Array.from({ length: 5_000 }, () => 1) });
    expect(evaluate(template, env)).not.toBe(evaluate(template, env));
  });
});
