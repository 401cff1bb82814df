import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { toText } from '../../language/expr/runtime/text.ts';
import type { Handler, Playbook } from '../../project/playbook/tree.ts';
import type { PlayContext, RunContext } from '../context.ts';

/** Returns the handlers of roles, the play, imports and includes, in the order in which they run. */
export function handlersOf(play: PlayContext): readonly Handler[] {
  const all = [...play.play.handlers, ...play.dynamicHandlers];
  return [...new Map(all.map((handler) => [handler.id, handler])).values()];
}

/**
 * Creates `handlerKey` of a run. Bases the ids on the name of the role or file, and on the handler's own name as written,
 * so that they remain when a playbook is corrected. Plays of one file may each have a handler "Restart" of their own:
 * these are numbered. The ids are hexadecimal, so that they can be part of a file name.
 */
export function createHandlerKey(playbooks: readonly Playbook[]): RunContext['handlerKey'] {
  const fullName = (handler: Handler): string =>
    JSON.stringify([handler.role?.name ?? basename(handler.file), writtenName(handler)]);
  const definitionOf = ({ at }: Handler): string => `${at.source.path}:${at.start}`;
  const definitions = new Map<string, Set<string>>();
  for (const handler of playbooks.flatMap(({ plays }) => plays).flatMap(({ handlers }) => handlers)) {
    const same = definitions.get(fullName(handler)) ?? new Set();
    definitions.set(fullName(handler), same.add(definitionOf(handler)));
  }
  return (handler) => {
    const name = fullName(handler);
    // Only a dynamic include has handlers that are not among these.
    const number = Math.max(0, [...(definitions.get(name) ?? [])].indexOf(definitionOf(handler)));
    return createHash('sha256').update(`${name}${number}`).digest('hex').slice(0, 24);
  };
}

/** Returns the name as written in the playbook, with its templates. */
export function writtenName({ name, action }: Handler): string {
  if (name === undefined) return action;
  const { source, start, end } = name.at;
  return name.kind === 'constant' ? toText(name.value) : source.text.slice(start, end);
}

/**
 * Returns the handlers for a name in `notify`: one with that name, and those that listen to it, one of each name. A
 * handler of a role answers to `role : name` and `role : topic` as well. If several have the same name, later lists win:
 * the play wins over its roles, and an include over both. Within a list, the first one wins. `called` returns the
 * evaluated name of a handler.
 */
export function handlersNamed(
  play: PlayContext,
  name: string,
  called: (handler: Handler) => string | undefined,
): readonly Handler[] {
  const all = handlersOf(play);
  const answersTo = (handler: Handler, own: string | undefined): boolean =>
    own === name || (handler.role !== undefined && `${handler.role.name} : ${own}` === name);
  const named = strongest(all.filter((handler) => answersTo(handler, called(handler))));
  const listening = all.filter((handler) => handler.listen.some((topic) => answersTo(handler, topic)));
  const heard = listening.filter((handler) => {
    const own = called(handler);
    return own === undefined || handler === strongest(listening.filter((other) => called(other) === own));
  });
  return named === undefined ? heard : [...new Set([named, ...heard])];
}

/** Returns the one of several handlers with a name that runs: the first one of the last list. */
function strongest(handlers: readonly Handler[]): Handler | undefined {
  const last = handlers.at(-1);
  return handlers.find((handler) => handler.role === last?.role);
}
