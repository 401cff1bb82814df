import { err, ok } from '../../core/result.ts';
import { withDeclaredTypes } from '../../project/playbook/declared-types.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import { createScope } from '../../language/vars/scope.ts';
import type { Variables } from '../../language/vars/term.ts';
import type { PlayEvaluator, RunContext } from '../context.ts';
import { answererFor } from '../controller/answerer.ts';
import { type Answers, createAnswers, settle } from '../controller/ask.ts';
import { templateFailure } from '../failures.ts';
import { ofModel, ofRun } from './run-variables.ts';

/**
 * Creates the evaluator for a play's own settings, before it has hosts. As in Ansible, these see the variables of
 * roles, the play, its files and `-e`, but not those of the inventory.
 */
export function playEvaluator(run: RunContext, play: Play, files: readonly Variables[]): PlayEvaluator {
  const { options } = run;
  return async (term) => {
    const answers: Answers = createAnswers(answererFor({ play, run }, { file: play.at.source.path }));
    const env = createScope({
      layers: withDeclaredTypes(
        [...play.roles, play],
        [
          ...play.roles.map((role) => role.defaults),
          play.vars,
          ...files,
          ...play.roles.map((role) => role.exports),
          options.extraVars,
        ],
      ),
      magic: (name) => (ofRun.has(name) ? ofRun.get(name)?.({ run, play }) : ofModel(name, { run }, answers.known)),
      magicNames: () => ofRun.keys(),
      answer: answers.known,
      now: () => options.clock.now(),
      random: options.random,
    });
    const outcome = await settle(() => evaluateTerm(term, env), answers);
    return outcome.kind === 'value' ? ok(outcome.value) : err(templateFailure(outcome.error));
  };
}
