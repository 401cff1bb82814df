import { basename } from 'node:path';
import { withHome } from '../../../core/with-home.ts';
import { perKey } from '../../../core/memo.ts';
import type { Answer, Environment, Request } from '../../../language/expr/api.ts';
import { compileTemplate } from '../../../language/expr/compile.ts';
import { isVaultText } from '../../../language/vars/vault.ts';
import type { LoadOptions } from '../loading.ts';
import { templateNames } from './sources.ts';

/**
 * Answers the lookups of settings that only read: the environment, files and templates. Leaves the others to a run, and also
 * a missing file if `mayBeWritten`.
 */
export function answersBeforeRun(options: LoadOptions, mayBeWritten = false): Environment['answer'] {
  const read = perKey((path: string) => options.readFile(withHome(options.home ?? '~', path)));
  return (request: Request): Answer | undefined => {
    if (request.kind === 'env') {
      const text = options.env?.(request.name);
      return text === undefined ? undefined : { kind: 'text', text };
    }
    if (request.kind !== 'file' && request.kind !== 'template') return undefined;
    const { path } = request;
    const text = read(path);
    if (text === undefined)
      return mayBeWritten ? undefined : { kind: 'error', message: `Cannot find "${basename(path)}" at "${path}"` };
    if (isVaultText(text)) return undefined;
    if (request.kind === 'file') return { kind: 'text', text, path };
    const compiled = compileTemplate(text, (start, end) => ({ source: { path, text }, start, end }), {
      trimBlocks: true,
      keepTrailingNewline: true,
      escapes: true,
      ...request.reading,
    });
    if (!compiled.ok) return { kind: 'error', message: `${path}: ${compiled.diagnostics[0]?.message}` };
    // Only a run has the values of these names.
    return templateNames.some((name) => text.includes(name))
      ? undefined
      : { kind: 'template', template: compiled.value, names: new Map() };
  };
}
