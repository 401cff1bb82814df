import { readdir, readFile } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { withHome } from '../../core/with-home.ts';
import { getOrAdd } from '../../core/memo.ts';
import { unreachable } from '../../core/result.ts';
import type { Answer, Request } from '../../language/expr/api.ts';
import { matchHosts } from '../../project/inventory/patterns.ts';
import type { Play, Task } from '../../project/playbook/tree.ts';
import { globTest } from '../../language/python/glob.ts';
import type { PlayContext } from '../context.ts';
import type { Controller } from '../options.ts';
import { compiledIfReadable } from './inputs.ts';
import { type Answerer, mayWrite } from './ask.ts';
import { lookAt } from './controller-path.ts';
import { fileTree } from './file-tree.ts';
import type { Opener } from './opener.ts';
import { candidates } from './search.ts';
import { templateNames } from './template-names.ts';

function environmentAnswer(name: string, text: string | undefined): Answer {
  return text === undefined ? { kind: 'error', message: `The environment has no "${name}"` } : { kind: 'text', text };
}

/** Creates the answerer for the lookups of a task: environment, files and commands of the controller. */
export function answererFor(play: Pick<PlayContext, 'play' | 'run'>, task: Pick<Task, 'role' | 'file'>): Answerer {
  const { controller } = play.run.options;
  const search = (kind: 'files' | 'templates' | 'vars' | undefined, name: string): readonly string[] =>
    candidates(play, task, kind, name);
  return async (request: Request): Promise<Answer> => {
    const forbidden = controller.forbids?.(request);
    if (forbidden !== undefined) return { kind: 'error', message: forbidden };
    switch (request.kind) {
      case 'env':
        return environmentAnswer(request.name, controller.env(request.name));
      case 'pipe': {
        const { code, stdout, stderr } = await controller.pipe(request.command);
        return code === 0
          ? { kind: 'text', text: stdout.replace(/\s+$/, '') }
          : { kind: 'error', message: `"${request.command}" ended with ${code}: ${stderr.trim()}` };
      }
      case 'url': {
        const body = await controller.fetchUrl(request);
        return body.ok ? { kind: 'text', text: body.value } : { kind: 'error', message: body.error };
      }
      case 'file':
        return readFirst(search(request.search, request.path), request.path, play.run.inputs.open);
      case 'password': {
        const path = placed(request.path, controller, play.play);
        try {
          const password = controller.password({ ...request, path, write: !play.run.options.check });
          play.run.options.onSecret(password.text);
          return { kind: 'text', ...password };
        } catch (error) {
          return { kind: 'error', message: `Cannot keep a password in "${path}": ${String(error)}` };
        }
      }
      case 'hosts':
        return { kind: 'list', items: matchHosts(request.pattern, play.run.inventory).hosts };
      case 'glob':
        return { kind: 'list', items: await matches(search('files', request.pattern)) };
      case 'tree':
        return { kind: 'tree', entries: await fileTree(search('files', request.path)) };
      case 'path': {
        const { workingDirectory: cwd } = controller;
        const path = await lookAt(request.path, cwd);
        const name = relative(cwd, resolve(cwd, request.path)) || '.';
        play.run.options.onInput?.(`the existence of ${name}`, [path.target?.type, path.isLink]);
        return { kind: 'path', path };
      }
      case 'template': {
        const beside = request.includedBy === undefined ? [] : [join(dirname(request.includedBy), request.path)];
        const paths = [...new Set([...search('templates', request.path), ...beside])];
        for (const path of paths) {
          const compiled = compiledIfReadable(play.run.inputs, path, {
            trimBlocks: request.reading?.trimBlocks ?? true,
            lstripBlocks: false,
            newlineSequence: '\n',
            ...(request.reading === undefined ? {} : { delimiters: request.reading.delimiters }),
          });
          if (compiled === undefined) continue;
          return compiled.ok
            ? { kind: 'template', template: compiled.value, names: templateNames(request.path, path) }
            : { kind: 'error', message: compiled.error.message };
        }
        return { kind: 'error', message: missing(request.path, paths) };
      }
      default:
        return unreachable(request);
    }
  };
}

const aboutFiles = new Set<Request['kind']>(['file', 'glob', 'path', 'template', 'tree']);

/**
 * Creates the answerer for the preparation of a task. It reads a file once for all hosts, until `InputCache.forget`.
 */
export function sharedAnswererFor(play: Pick<PlayContext, 'play' | 'run'>, task: Task): Answerer {
  const { inputs } = play.run;
  const answer = answererFor(play, task);
  return (request) => {
    if (mayWrite(request)) return answer(request).finally(inputs.forget);
    if (!aboutFiles.has(request.kind)) return answer(request);
    const ofTask = getOrAdd(inputs.recent.answers, task, () => new Map<string, Promise<Answer>>());
    return getOrAdd(ofTask, JSON.stringify(request), () => answer(request));
  };
}

/** Resolves a path relative to the folder of the playbook; `~` is the home directory. */
function placed(path: string, { home, workingDirectory }: Controller, { baseDir }: Play): string {
  return resolve(workingDirectory, baseDir, withHome(home, path));
}

async function readFirst(paths: readonly string[], name: string, open: Opener): Promise<Answer> {
  for (const path of paths) {
    const bytes = await readFile(path).catch(() => undefined);
    if (bytes === undefined) continue;
    // As in Ansible, a lookup can pass on a binary file, such as to `b64encode`.
    const text = open(path, bytes, 'bytes');
    return text.ok ? { kind: 'text', text: text.value, path: resolve(path) } : { kind: 'error', message: text.error };
  }
  return { kind: 'error', message: missing(name, paths) };
}

function missing(name: string, paths: readonly string[]): string {
  return `Cannot find "${name}" on the controller; looked at ${paths.map((path) => `"${path}"`).join(', ')}`;
}

/**
 * Returns the matching files of the first folder that has any. As in Ansible, only the last part of a path can be a
 * pattern.
 */
async function matches(patterns: readonly string[]): Promise<readonly string[]> {
  for (const pattern of patterns) {
    const folder = dirname(pattern);
    const names = await readdir(folder, { withFileTypes: true }).catch(() => []);
    const last = basename(pattern);
    const fits = globTest(last);
    const found = names
      .filter((entry) => entry.isFile() && entry.name.startsWith('.') === last.startsWith('.') && fits(entry.name))
      .map((entry) => resolve(join(folder, entry.name)));
    if (found.length > 0) return found.sort();
  }
  return [];
}
