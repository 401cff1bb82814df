import { readFile } from 'node:fs/promises';
import type { LoadHook, ResolveHook } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transform } from 'sucrase';
import { decodeText } from '../../core/text-file.ts';

/** Node module hooks for loading the modules beside a playbook. They run in Node's separate hooks thread. */

/** Packages that a module can import from any folder. The files are next to this one in the bundle. */
const own = new Map([
  ['hlb/module', 'own-module-api.js'],
  ['zod', 'own-module-zod.js'],
]);

export const resolve: ResolveHook = async (specifier, context, next) => {
  const file = own.get(specifier);
  if (file === undefined) return next(specifier, context);
  return { url: new URL(file, import.meta.url).href, format: 'module', shortCircuit: true };
};

/** Removes the types from TypeScript without moving lines, so that the line numbers in errors are correct. */
export const load: LoadHook = async (url, context, next) => {
  if (!/^file:.*\.m?ts$/.test(url)) return next(url, context);
  const filePath = fileURLToPath(url);
  const { code } = transform(decodeText(filePath, await readFile(filePath)), {
    transforms: ['typescript'],
    disableESTransforms: true,
    keepUnusedImports: true,
    filePath,
  });
  return { format: 'module', source: code, shortCircuit: true };
};
