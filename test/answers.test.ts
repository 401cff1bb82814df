import { describe, expect, it } from 'vitest';
import { type Known, problemOf } from '../src/host/facts.ts';
import { keyOf } from '../src/host/key.ts';
import type { AnyFact, Observation } from '../src/host/observation.ts';
import { compileObservations } from '../src/host/observe.ts';
import { bytesOf } from '../src/core/bytes.ts';
import type { StepResult } from '../src/host/session.ts';
import type { Module } from '../src/modules/contract/define.ts';
import { namedWith, seenIn } from '../src/modules/contract/seen.ts';
import { builtinModules } from '../src/project/builtin-modules.ts';
import { runCase } from '../src/modules/testing/api.ts';
import { readCases } from '../src/modules/testing/read-cases.ts';
import { casesOf, readings } from './rig/readings.ts';

/**
 * A host that cannot answer is never a host that has nothing: whatever a module asks, a program that fails, hangs or prints
 * nonsense takes the answer away and gives no other one.
 */

/** What a module asked in one of its cases, and what it makes of other facts. */
interface Asked {
  readonly module: string;
  readonly observation: Observation;
  /** Whether the module would change something, or say that all is well, if this were the answer. */
  readonly goesOn: (instead: Known) => boolean;
}

function askedBy(module: Module): readonly Asked[] {
  return readCases(casesOf(module)).flatMap(({ data }) => {
    const asked: Asked[] = [];
    const spy: Module = {
      ...module,
      plan: (params, seen, inputs, context) => {
        const facts = new Map<string, Known>();
        for (let before = -1; before !== facts.size; ) {
          before = facts.size;
          for (const observation of module.observe(params, seen, inputs, context))
            facts.set(keyOf(observation), { observation, fact: seen(observation) });
        }
        const goesOn = (instead: Known): boolean => {
          const others = new Map(facts).set(keyOf(instead.observation), instead);
          const named = namedWith((those) => module.observe(params, those, inputs, context), others);
          if (named.some((one) => problemOf(others, one) !== undefined)) return false;
          // What it would ask next may have another answer, too.
          if (named.some((one) => !others.has(keyOf(one)))) return false;
          const plan = module.plan(params, seenIn(others), inputs, context);
          if (plan.kind === 'refuse' || plan.unknown !== undefined) return false;
          if (
            plan.changes.length === 0 &&
            module.result(params, seenIn(others), plan, [], inputs, context)['failed'] === true
          )
            return false;
          // A plan that does not read the answer is not misled by it.
          others.delete(keyOf(instead.observation));
          try {
            module.plan(params, seenIn(others), inputs, context);
            return false;
          } catch {
            return true;
          }
        };
        for (const { observation } of facts.values()) asked.push({ module: module.name, observation, goesOn });
        return module.plan(params, seen, inputs, context);
      },
    };
    runCase(spy, data);
    return asked;
  });
}

/** How the programs behind a question end when they are broken. */
const broken: Readonly<Record<string, StepResult>> = {
  hang: { status: 'timed-out', ...printed('', '') },
  'are killed': { status: 'done', code: 137, ...printed('', '') },
  fail: { status: 'done', code: 1, ...printed('', 'cannot allocate memory\n') },
  'are locked out': { status: 'done', code: 75, ...printed('', 'resource temporarily unavailable\n') },
  'print nonsense': { status: 'done', code: 0, ...printed('lorem ipsum dolor\nsit amet\n', '') },
};

/** Answers of a host about a server, a socket or a condition that did not respond. */
const silent: Readonly<Partial<Record<Observation['kind'], AnyFact>>> = {
  http: { status: 0, headers: {}, body: new Uint8Array(), error: 'Connection refused' },
  haproxy: { answers: ['', '', ''], error: 'The socket did not answer' },
  wait: { met: false, elapsedMs: 1000, last: 'no answer' },
  attempt: { answered: false, reason: 'crictl gave no answer' },
};

function printed(stdout: string, stderr: string) {
  return { stdout: bytesOf(stdout), stderr: bytesOf(stderr), durationMs: 1 };
}

/**
 * Observations that this test skips: `attempt`, whose failure modules handle themselves; `system`, where unreadable facts are
 * missing, as with Ansible; and those that the shell answers without a program.
 */
const others = ['attempt', 'system', 'glob', 'hostname'];
const all = [...builtinModules, ...readings].flatMap(askedBy);
const asked = all.filter(({ observation }) => !others.includes(observation.kind));

describe('a host whose programs', () => {
  it.each(Object.entries(broken))('%s makes no module change anything or report success', (_, result) => {
    const misled = asked.flatMap(({ module, observation, goesOn }) => {
      const compiled = compileObservations([observation]);
      const known = compiled.decode(compiled.steps.map(() => result)).facts.get(keyOf(observation));
      return known !== undefined && goesOn(known) ? [`${module}: ${keyOf(observation).slice(0, 120)}`] : [];
    });
    expect([...new Set(misled)].sort()).toEqual([]);
  });

  it('get no response makes no module change anything or report success', () => {
    const misled = all.flatMap(({ module, observation, goesOn }) => {
      const fact = silent[observation.kind];
      return fact !== undefined && goesOn({ observation, fact })
        ? [`${module}: ${keyOf(observation).slice(0, 120)}`]
        : [];
    });
    // A balancer that hlb did not configure does not serve a hash; hlb reloads it and waits for the hash.
    // A stand-in that does not respond serves no client, so hlb starts one.
    // A key that is only renewed stays as it is, with a warning.
    // If containerd has mirrors or credentials that ctr cannot use, a failed lookup of an image is a warning.
    // An API server that does not respond is due for a restart; the guards decide whether it may stop.
    const expected =
      /^node_operation: http |^kube_packages: attempt .*|^container_image: attempt .*MainPID|^haproxy_config: http .*hlb-config|^balancer_stand_in: http .*:16445/;
    expect([...new Set(misled)].filter((one) => !expected.test(one)).sort()).toEqual([]);
  });

  it('hang has a time limit for every observation', () => {
    const endless = asked.filter(({ observation }) =>
      compileObservations([observation]).steps.some(
        (step) => step.timeoutMs === undefined && step.hangMs === undefined,
      ),
    );
    expect(endless.map(({ observation }) => keyOf(observation))).toEqual([]);
  });
});
