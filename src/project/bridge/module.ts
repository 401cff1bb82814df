import { z } from 'zod';
import { once } from '../../core/memo.ts';
import { type DataObject, fromData, isDataObject, toData } from '../../core/value.ts';
import { command } from '../../host/ask.ts';
import type { ChangeOutcome } from '../../host/change.ts';
import { hashOf } from '../../host/content.ts';
import type { CommandQuery } from '../../host/observation.ts';
import { quote, quotePaths } from '../../host/quote.ts';
import { run } from '../../modules/contract/change.ts';
import { type Context, defineModule, type Module } from '../../modules/contract/define.ts';
import { linesOf, outcomeFields } from '../../modules/contract/output.ts';
import { plan, refuse } from '../../modules/contract/plan.ts';
import { attempt } from '../../language/python/error.ts';
import { dumpJson } from '../../language/python/json.ts';
import { loadJson } from '../../language/python/json-load.ts';
import type { Options } from './docs.ts';
import type { Package } from './imports.ts';
import type { Installation } from './installation.ts';
import { type Arguments, paramsOf, secretsIn } from './params.ts';
import { probe, runner } from './programs.ts';
import { legacy } from './search.ts';
import { declaredIn, interpreterOf, type ModuleSource } from './source.ts';
import { zip } from './zip.ts';

/** All that is known about a module of Ansible. */
export interface Described {
  readonly source: ModuleSource;
  /** Absent if the module imports nothing of Ansible. */
  readonly package: Package | undefined;
  readonly installation: Installation | undefined;
  readonly options: Options;
  readonly groups: readonly string[];
}

/** In Ansible's order: the `python3` of an enterprise system may be too old. */
const usualPythons = [14, 13, 12, 11, 10, 9, 8]
  .map((minor) => `python3.${minor}`)
  .concat('/usr/bin/python3', 'python3');

const wordsIn = (line: string): readonly string[] => line.trim().split(/\s+/);

/** Returns a module that runs one of Ansible on the host. */
export function bridgedModule(described: Described): Module {
  const { source, installation, options, groups } = described;
  const name = `${source.collection}.${source.name}`;
  const texts = described.package?.texts ?? [source.text];
  const oldest = described.package === undefined ? 6 : (installation?.oldestPython ?? 6);
  const code = once(() => {
    const bytes = described.package === undefined ? source.bytes : zip(described.package.files);
    return { hash: hashOf('sha256', bytes), base64: bytes.toString('base64') };
  });
  const question = (python: string | undefined, hash: string): CommandQuery => {
    const tries = (python === undefined ? usualPythons : [python]).map(
      (one) => `${quotePaths(wordsIn(one))} -I -c "$p" ${oldest} ${hash} 2>/dev/null`,
    );
    return command(['sh', '-c', `p=${quote(probe)}\n${tries.join(' || ')} || exit 3`], {
      answers: [{ code: 0, says: '^(kept|missing|unsafe) .' }, { code: 3 }],
    });
  };
  const noPython = (python: string | undefined): string =>
    python === undefined
      ? `"${name}" needs Python 3.${oldest} or later, and the host has none`
      : `"${name}" needs Python 3.${oldest} or later, and ansible_python_interpreter names none: ${python}`;
  const interpreter = interpreterOf(source);
  const setsFacts = source.style === 'binary' || texts.some((text) => text.includes('ansible_facts'));
  const secrets = once(() => {
    const declared = texts.filter((text) => text.includes('no_log')).flatMap(declaredIn);
    // `url_password` is that of ansible-core's HTTP client.
    return new Set([
      'url_password',
      ...declared.flatMap(([one, { isSecret, aliases }]) => (isSecret ? [one, ...aliases] : [])),
    ]);
  });
  return defineModule<Arguments>({
    name,
    summary: `Runs ${source.path} on the host`,
    examples: [],
    params: paramsOf(options, {
      declared: new Map(declaredIn(source.text)),
      mayDiffer: source.collection === legacy,
    }),
    returns: z.looseObject(setsFacts ? { ansible_facts: z.unknown().optional() } : {}),
    bridged: {
      path: source.path,
      codeHash: () => code().hash,
      groups,
      setsFacts,
      // AnsibleModule skips a module that has no check mode. Any other would make its changes.
      knowsCheckMode: texts.some((text) =>
        (source.style === 'python' ? /AnsibleModule|check_mode/ : /_ansible_check_mode/).test(text),
      ),
      interpreterVariable: interpreter === undefined ? undefined : `ansible_${interpreter.name}_interpreter`,
      controllerPython: installation?.python,
      askForPython: (python) => question(python, 'none'),
      noPython,
      secretsIn: (args) => secretsIn(args, secrets(), source.collection === legacy ? undefined : options),
    },
    farReaching: true,
    convergence: () => 'always',
    observe: (_p, _seen, _inputs, { bridged }) => [question(bridged?.python, code().hash)],
    plan: (p, seen, _inputs, context) => {
      const { python, interpreter: given } = context.bridged ?? {};
      const answer = seen(question(python, code().hash));
      const [, state, found = ''] = /^(kept|missing|unsafe) (.+)$/m.exec(answer.stdout) ?? [];
      if (state === undefined) return refuse(noPython(python), { help: 'Install it first, such as with "package"' });
      const request: DataObject = {
        hash: code().hash,
        ...(state === 'kept' ? {} : { code: code().base64 }),
        style: source.style,
        main: described.package?.main ?? null,
        interpreter:
          given === undefined ? (interpreter?.words ?? null) : [...wordsIn(given), ...(interpreter?.options ?? [])],
        arguments: argumentsOf(p, name, installation, context),
      };
      const change = run([...(python === undefined ? [found] : wordsIn(python)), '-I', '-c', runner], {
        stdin: dumpJson(fromData(request)),
        expandsHome: true,
        summary: `run ${name}`,
      });
      const warnings = state === 'unsafe' ? [unsafeFolder] : [];
      return plan([change], { unknown: 'what a module of Ansible changes is only known once it ran', warnings });
    },
    result: (_p, _seen, _plan, [outcome]) => resultOf(outcome),
    disrupts: () => ['node'],
  });
}

const unsafeFolder =
  '/var/tmp/.hlb-modules-UID is not private to the user of this task, so the code of the module is sent with each call. Remove that path';

/** https://docs.ansible.com/ansible/latest/dev_guide/developing_program_flow_modules.html#internal-arguments */
function argumentsOf(p: Arguments, name: string, installation: Installation | undefined, context: Context): DataObject {
  return {
    ...Object.fromEntries(Object.entries(p).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]]))),
    _ansible_check_mode: context.check,
    _ansible_diff: context.diff,
    // Keeps the arguments out of the host's syslog.
    _ansible_no_log: context.bridged?.hidden === true,
    _ansible_verbosity: context.verbosity,
    _ansible_module_name: name.replace(`${legacy}.`, ''),
    _ansible_version: installation?.version ?? '2.19.0',
    _ansible_remote_tmp: '~/.ansible/tmp',
    _ansible_keep_remote_files: false,
  };
}

function resultOf(outcome: ChangeOutcome | undefined): DataObject {
  if (outcome === undefined || !('stdout' in outcome)) return {};
  const read = attempt(() => toData(loadJson(outcome.stdout)));
  if (!read.ok || !isDataObject(read.value)) return outcomeFields(outcome);
  const { stdout, stderr } = read.value;
  return {
    changed: false,
    ...(typeof stdout === 'string' ? { stdout_lines: linesOf(stdout) } : {}),
    ...(typeof stderr === 'string' ? { stderr_lines: linesOf(stderr) } : {}),
    ...read.value,
  };
}
