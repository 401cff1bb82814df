import { existsSync } from 'node:fs';
import type { Failure } from '../../core/failure.ts';
import { perKey } from '../../core/memo.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import type { Play, VarsFile } from '../../project/playbook/tree.ts';
import { truthOf } from '../../language/python/truth.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import type { Variables } from '../../language/vars/term.ts';
import type { BatchContext, PlayEvaluator, RunContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import type { RunOptions } from '../options.ts';
import { refused, templateFailure } from '../failures.ts';
import { settle } from '../controller/ask.ts';
import { candidates } from '../controller/search.ts';
import { known, scopeOfPlay } from './variables.ts';
import { readVariables } from '../controller/vars-file.ts';

/**
 * Asks the operator for the variables in `vars_prompt`, except those given by `-e`. As in Ansible, uses the default if
 * there is no terminal. Registers the values of private prompts as secrets, also those given by `-e`.
 */
export async function loadPrompts(
  play: Play,
  options: Pick<RunOptions, 'controller' | 'extraVars' | 'emit' | 'clock' | 'onSecret'>,
  evaluate: PlayEvaluator,
): Promise<Result<readonly Variables[], Failure>> {
  const { controller, extraVars, emit, clock, onSecret } = options;
  if (play.varsPrompt.length === 0) return ok([]);
  const answers = new Map<string, ReturnType<typeof known>>();
  // Prompts are private by default, also where the answer is "yes".
  const hide = (answer: string): void => {
    if (truthOf(answer) === undefined) onSecret(answer);
  };
  for (const prompt of play.varsPrompt) {
    const extra = extraVars.get(prompt.name);
    if (extra !== undefined) {
      const value = prompt.private ? await evaluate(extra.term) : undefined;
      if (value?.ok === true && value.value !== null) hide(toText(value.value));
      continue;
    }
    const question = prompt.prompt === undefined ? ok(prompt.name) : await evaluate(prompt.prompt);
    if (!question.ok) return question;
    const ask = (text: string): Promise<string | undefined> => controller.prompt(text, !prompt.private);
    const given = await ask(`${toText(question.value)}: `);
    if (given === undefined) {
      const message = `There is no terminal to ask for "${prompt.name}" on, so ${prompt.default === undefined ? 'it is null' : 'its default applies'}`;
      emit({ type: 'warning', at: clock.now(), message, place: play.at });
    } else if (prompt.confirm && given !== (await ask(`confirm ${toText(question.value)}: `))) {
      return err(refused(`The two answers for "${prompt.name}" differ`, play.at));
    }
    if (prompt.private && given !== undefined) hide(given);
    const isOpen = given === undefined || given === '';
    const fallback = isOpen && prompt.default !== undefined ? await evaluate(prompt.default) : ok(given ?? null);
    if (!fallback.ok) return fallback;
    const answer = fallback.value === null ? null : toText(fallback.value);
    answers.set(prompt.name, known(answer, 'prompt', 'vars_prompt'));
  }
  return ok([answers]);
}

/** Finds and reads a file of `vars_files` by its name. Returns undefined if there is no such file. */
type VarsFiles = (name: string) => Result<Variables, string> | undefined;

/** Creates a reader that reads each file once for the play and all its hosts. */
export function createVarsFiles(play: Play, run: RunContext): VarsFiles {
  return perKey((name) => {
    const path = candidates({ play, run }, { file: play.at.source.path }, 'vars', name).find((one) => existsSync(one));
    return path === undefined ? undefined : readVariables(path, `vars_files ${name}`, run.options);
  });
}

/**
 * Loads the `vars_files` whose names need no host variables, to evaluate the settings of the play. Ignores errors,
 * since they are reported when the files are loaded for a host.
 */
export async function loadPlayFiles(
  play: Play,
  files: VarsFiles,
  evaluate: PlayEvaluator,
): Promise<readonly Variables[]> {
  const layers: Variables[] = [];
  for (const file of play.varsFiles) {
    for (const term of file.candidates) {
      const name = await evaluate(term);
      const read = name.ok ? files(toText(name.value)) : undefined;
      if (read === undefined) continue;
      if (read.ok) layers.push(read.value);
      break;
    }
  }
  return layers;
}

/** Loads the `vars_files` of a play for one host. From a list of alternatives, loads the first file that exists. */
export async function loadVarsFiles(
  host: HostState,
  batch: BatchContext,
  files: VarsFiles,
  warn: (message: string) => void,
): Promise<Result<readonly Variables[], Failure>> {
  const layers: Variables[] = [];
  for (const file of batch.play.play.varsFiles) {
    const layer = await loadOne(file, host, batch, files, warn);
    if (!layer.ok) return layer;
    layers.push(layer.value);
  }
  return ok(layers);
}

async function loadOne(
  file: VarsFile,
  host: HostState,
  batch: BatchContext,
  files: VarsFiles,
  warn: (message: string) => void,
): Promise<Result<Variables, Failure>> {
  const { env, answers } = scopeOfPlay(batch, host);
  const tried: string[] = [];
  for (const term of file.candidates) {
    const outcome = await settle(() => evaluateTerm(term, env), answers);
    if (outcome.kind === 'failed') {
      // As in Ansible, skip names that need facts which are not gathered yet.
      if (file.candidates.length > 1) continue;
      return err(templateFailure(outcome.error));
    }
    const name = toText(outcome.value);
    const read = files(name);
    if (read === undefined) {
      tried.push(name);
      continue;
    }
    return read.ok ? read : err(refused(read.error, file.at));
  }
  // As in Ansible, the play runs without it. `hlb check` has warned of a name that it could read.
  if (file.candidates.some(({ kind }) => kind !== 'constant')) {
    const names = tried.map((name) => ` "${name}"`).join(',');
    warn(`The play runs without these variables files, which were not found:${names}`);
  }
  return ok(new Map());
}
