import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** Returns Debian's own Python. Fails with the reason if it is missing, or lacks one of the modules. */
export async function debianPython(modules: readonly string[]): Promise<string> {
  const python = '/usr/bin/python3';
  const missing = await missingModules(python, modules);
  if (missing.length === 0) return python;
  throw new Error(`it needs the Debian packages ${missing.map((module) => `python3-${module}`).join(', ')}`);
}

async function missingModules(python: string, modules: readonly string[]): Promise<readonly string[]> {
  const script =
    'import importlib.util,sys\nfor name in sys.argv[1:]:\n  print(name if importlib.util.find_spec(name) is None else "")';
  const { stdout } = await run(python, ['-c', script, ...modules]).catch((error: unknown) => {
    throw new Error(`it needs ${python}`, { cause: error });
  });
  return stdout.split('\n').filter((name) => name !== '');
}
