import { escapeRegExp } from '../../../core/escape-regexp.ts';
import { closest, didYouMean } from '../../../core/suggest.ts';
import type { Term } from '../../../language/vars/term.ts';
import { literalOfTerm } from '../read/text.ts';
import type { Handler, Task } from '../tree.ts';
import type { Reach } from './inside.ts';
import { loadingAt } from './only-if.ts';
import { reachOf } from './reach.ts';
import type { HandlerNames, PlayScope, View } from './world.ts';

/** Registers handlers by name and by topic, both also as `role : name`. */
export function addHandlers(names: HandlerNames, handlers: readonly Handler[]): void {
  for (const handler of handlers) {
    for (const topic of handler.listen) {
      names.names.set(topic, handler.at);
      if (handler.role !== undefined) names.names.set(`${handler.role.name} : ${topic}`, handler.at);
    }
    addName(names, handler.name, handler.role?.name);
  }
}

function addName(names: HandlerNames, name: Term | undefined, role: string | undefined): void {
  const prefixes = role === undefined ? [''] : ['', `${role} : `];
  if (name?.kind === 'template') {
    const pattern = name.template.text
      .split(/\{\{.*?\}\}|\{%.*?%\}/s)
      .map(escapeRegExp)
      .join('.*');
    names.patterns.push(new RegExp(`^(${prefixes.map(escapeRegExp).join('|')})${pattern}$`, 's'));
    return;
  }
  const text = literalOfTerm(name);
  if (name !== undefined && text !== undefined) for (const prefix of prefixes) names.names.set(prefix + text, name.at);
}

/** Reports a `notify` that matches no handler. */
export function checkNotify(view: View, task: Task): void {
  const { scope } = view;
  const { names, patterns, open } = scope.handlers;
  // Only a task that has changed something looks for its handlers.
  const { report, excusedHandlers, gaps } = loadingAt(
    task.changedWhen === undefined ? view : { ...view, isLedTo: () => 'perhaps' },
    task,
  );
  if (open || gaps.size > 0) return;
  for (const term of task.notify) {
    const text = literalOfTerm(term);
    if (text === undefined || names.has(text) || excusedHandlers.has(text)) continue;
    if (patterns.some((pattern) => pattern.test(text))) continue;
    const near = closest(text, names.keys());
    const help = didYouMean(text, names.keys()) ?? (names.size === 0 ? 'The play has no handlers' : undefined);
    const at = near === undefined ? undefined : names.get(near);
    const related = at === undefined ? undefined : [{ message: `The handler "${near}"`, at }];
    report.error('playbook/unknown-handler', term.at, `No handler is named "${text}" or listens to it`, help, related);
  }
}

/** Returns whether a handler runs, provided that the tasks which notify it change something. */
export function isNotified({ notifying }: PlayScope, handler: Handler): Reach {
  const names = new Set([literalOfTerm(handler.name) ?? [], handler.listen].flat());
  const isCertain = ({ view, task }: PlayScope['notifying'][number]): boolean =>
    // Handlers may notify each other in a circle.
    view.isLedTo === undefined &&
    task.notify.some((term) => names.has(literalOfTerm(term) ?? '')) &&
    reachOf(view, task) === 'certain';
  return notifying.some(isCertain) ? 'certain' : 'perhaps';
}
