import { exports } from './apply/script.ts';
import { identity } from './ask.ts';
import { type Facts, type Known, knownFrom } from './facts.ts';
import { keyOf } from './key.ts';
import type { Observation, Question } from './observation.ts';
import { observeAccounts } from './observe/account.ts';
import { observeCommand, observeWait } from './observe/command.ts';
import { observeContainers } from './observe/containers.ts';
import { observeDirectory } from './observe/directory.ts';
import { observeFiles } from './observe/file.ts';
import { observeGlobs } from './observe/glob.ts';
import { observeHaproxy } from './observe/haproxy.ts';
import { observeHttp } from './observe/http.ts';
import {
  observeHostname,
  observeKernelModules,
  observeMounts,
  observePorts,
  observeSwap,
  observeSysctls,
} from './observe/kernel.ts';
import { observePackages } from './observe/package.ts';
import { ifAny, type Part } from './observe/part.ts';
import { observeSystem } from './observe/system.ts';
import { observeUnits } from './observe/unit.ts';
import { quote } from './quote.ts';
import type { Step, StepResult } from './session.ts';
import { scaledQuestion, scaledStep } from './time-limits.ts';

/**
 * The answers of a host. Each question is in exactly one of the two maps. Questions about files also return `identity`.
 */
export interface Observed {
  readonly facts: Facts;
  /** Questions to ask with `observeThrough`, because the host has no tool for them. The key is `keyOf`. */
  readonly forward: ReadonlyMap<string, Observation>;
}

export interface CompiledObservations {
  /** Steps for one `Session.run`. None is fatal. */
  readonly steps: readonly Step[];
  /** Decodes the results of `steps`, in the same order. */
  decode(results: readonly StepResult[]): Observed;
}

/**
 * Compiles questions to as few steps as possible: questions of one kind share a step, and equal questions are asked
 * once. `env` is the task's `environment`. Pure.
 */
export function compileObservations(
  observations: readonly Observation[],
  env: Readonly<Record<string, string>> = {},
  timeoutFactor = 1,
): CompiledObservations {
  const questionOf = (one: Observation) => scaledQuestion(one.kind === 'attempt' ? one.of : one, timeoutFactor);
  const questions = observations.map(questionOf);
  const parts = partsOf([...new Map(questions.map((one) => [keyOf(one), one])).values()]);
  const prefix = surroundings(env);
  return {
    steps: parts.map(({ step }) => ({ ...scaledStep(step, timeoutFactor), script: prefix + step.script })),
    decode: (results) => {
      const decoded = parts.flatMap((part, at) => part.decode(results[at]));
      const answers = new Map(decoded.map((answer) => [keyOf(answer.observation), answer]));
      const facts = new Map<string, Known>();
      const forward = new Map<string, Observation>();
      for (const observation of answers.has(keyOf(identity())) ? [...observations, identity()] : observations) {
        const answer = answers.get(keyOf(questionOf(observation)));
        if (answer === undefined || 'forward' in answer) forward.set(keyOf(observation), observation);
        else facts.set(keyOf(observation), knownFrom(observation, answer));
      }
      return { facts, forward };
    },
  };
}

/**
 * Exports the environment of a task for programs that only look: a proxy counts for them, too. Their messages stay English,
 * because they are read, and the tools of the host are still found.
 */
function surroundings(env: Readonly<Record<string, string>>): string {
  const own = Object.entries(env).filter(([name]) => !/^(LC_\w+|LANG|LANGUAGE|PATH)$/.test(name));
  const path = env['PATH'];
  return `${exports(Object.fromEntries(own))}${path === undefined ? '' : `PATH=${quote(path)}:$PATH\n`}`;
}

function partsOf(observations: readonly Question[]): readonly Part[] {
  const of = <K extends Question['kind']>(kind: K): readonly Extract<Question, { kind: K }>[] =>
    observations.filter((one): one is Extract<Question, { kind: K }> => one.kind === kind);
  return [
    ...observeFiles(of('file'), of('identity')),
    ...ifAny(of('glob'), observeGlobs),
    ...of('directory').map(observeDirectory),
    ...observeAccounts(of('user'), of('group')),
    ...of('mounts').map(observeMounts),
    ...of('swap').map(observeSwap),
    ...ifAny(of('sysctl'), observeSysctls),
    ...ifAny(of('kernel-module'), observeKernelModules),
    ...of('hostname').map(observeHostname),
    ...ifAny(of('port'), observePorts),
    ...observeUnits(of('unit')),
    ...observePackages(of('package')),
    ...ifAny(of('containers'), observeContainers),
    ...of('haproxy').map(observeHaproxy),
    ...of('http').map(observeHttp),
    ...of('command').map(observeCommand),
    ...of('wait').map(observeWait),
    ...of('system').map(observeSystem),
  ];
}
