import { isAbsolute, join } from 'node:path';
import type { Answer, Environment, Request } from '../../../language/expr/api.ts';

/**
 * Makes lookups of files begin at a folder. Settings are the same for every playbook, so they must not search from the
 * task that happens to read them first.
 */
export function lookupsFrom(folder: string, answer: Environment['answer']) {
  const next = (request: Request): Request => {
    const all = alternatives(request, folder);
    return all.find((one) => !isMiss(answer(one))) ?? all.at(-1) ?? request;
  };
  return {
    /** Returns the request with an absolute path that decides `request`, or that needs an answer first. */
    next,
    answer: (request: Request) => answer(next(request)),
  };
}

const isMiss = (answer: Answer | undefined): boolean =>
  answer?.kind === 'error' ||
  (answer?.kind === 'list' && answer.items.length === 0) ||
  (answer?.kind === 'tree' && answer.entries.length === 0);

/** As in Ansible, the subfolder for the kind of file comes first. */
function alternatives(request: Request, folder: string): readonly Request[] {
  const places = (path: string, kind?: string): readonly string[] =>
    isAbsolute(path) || path.startsWith('~/')
      ? [path]
      : [...(kind === undefined ? [] : [join(folder, kind, path)]), join(folder, path)];
  if (request.kind === 'glob') return places(request.pattern, 'files').map((pattern) => ({ ...request, pattern }));
  if (request.kind === 'file') return places(request.path, request.search).map((path) => ({ ...request, path }));
  if (request.kind === 'tree') return places(request.path, 'files').map((path) => ({ ...request, path }));
  if (request.kind === 'password') return places(request.path).map((path) => ({ ...request, path }));
  if (request.kind !== 'template') return [request];
  const { includedBy, ...rest } = request;
  const beside = includedBy === undefined ? [] : places(join(includedBy, '..', request.path));
  return [...places(request.path, 'templates'), ...beside].map((path) => ({ ...rest, path }));
}
