import { basename, join, relative, resolve } from 'node:path';
import { reasonsAgainst } from '../../cluster/adoption/recognize.ts';
import { settings } from '../../cluster/model/settings/all.ts';
import { type Diagnostic, hasErrors } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { pathIn } from '../../core/path-in.ts';
import { createRedactor } from '../../core/redact.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { type JsonObject, toJson } from '../../core/value.ts';
import type { Request } from '../../language/expr/api.ts';
import { loadInventory } from '../../project/inventory/load.ts';
import { shellQuote } from '../../language/python/shell-quote.ts';
import { localFiles } from '../../system/files.ts';
import { runProgram } from '../../system/run-program.ts';
import type { System } from '../../system/system.ts';
import { written } from '../../language/vars/written.ts';
import { backupKey } from '../backup-key.ts';
import { refuse as refuseWith, writerOf } from '../diagnostics.ts';
import { findDue } from '../due/find.ts';
import { dueText } from '../due/text.ts';
import { readExtraVars } from '../input/extra-vars.ts';
import { problem } from '../problem.ts';
import { type Nodes, withNodes } from './find-nodes.ts';
import { healthOf } from './health.ts';
import { importCluster } from './import.ts';
import { type Hints, loginIn, loginNames, loginOfOptions, loginsIn } from './logins.ts';
import type { AdoptOptions } from './options.ts';
import { inventoryFile, occupied, pageFile, type Written, writeFiles, writeProject } from './project.ts';
import type { Around } from './reach.ts';
import { clusterReport, importReport, type Section, unreachedReport } from './report.ts';
import { reportLines, reportPage } from './report-text.ts';

/** Runs `hlb adopt`, which reads a running cluster, reports on it, and writes a project. It changes no host. */
export async function adopt(contact: string, folder: string, options: AdoptOptions, system: System): Promise<number> {
  const around = { options, system, redactor: createRedactor() };
  const taken = occupied(folder);
  if (taken !== undefined) return refuse([taken], around);
  const hints = await hintsOf(contact, options);
  if (!hints.ok) return refuse(hints.error, around);
  return withNodes(hints.value, around, (nodes) => adoptNodes(nodes, folder, around));
}

const refuse = (diagnostics: readonly Diagnostic[], { options, system, redactor }: Around): number =>
  refuseWith(diagnostics, system, { ...options, redactor });

async function hintsOf(contact: string, options: AdoptOptions): Promise<Result<Hints, readonly Diagnostic[]>> {
  const wrong = (expected: string, found: string, example: string) =>
    err([problem('cli/login', `Expected ${expected}, found "${found}"`, `Such as ${example}`)]);
  const login = loginIn(contact);
  if (login === undefined) return wrong('a control plane as [user@]host[:port]', contact, 'hlb adopt admin@192.0.2.11');
  const given = new Map<string, JsonObject>();
  for (const text of options.node ?? []) {
    const [, name = '', rest = ''] = /^([^=]+)=(.*)$/.exec(text) ?? [];
    const own = loginIn(rest);
    if (own === undefined) return wrong('--node as NAME=[user@]host[:port]', text, '--node w1=admin@192.0.2.21');
    given.set(name, own);
  }
  const sources = options.from === undefined ? [] : [options.from];
  const { inventory, diagnostics } = await loadInventory({ sources, playbookDirs: [], runProgram });
  if (hasErrors(diagnostics)) return err(diagnostics);
  const known = loginsIn(inventory, options.privateKey !== undefined);
  const { ansible_host: host, ...stated } = login;
  const ofInventory = typeof host === 'string' ? known.get(host) : undefined;
  return ok({ contact: { ...login, ...ofInventory, ...loginOfOptions(options), ...stated }, given, known });
}

function extraOf({ extraVars = [] }: AdoptOptions): JsonObject {
  const kept = [...readExtraVars(extraVars, localFiles.readFile).variables].filter(
    ([name]) => settings.has(name) || loginNames.includes(name),
  );
  return Object.fromEntries(kept.map(([name, { term }]) => [name, toJson(written(term))]));
}

async function adoptNodes(nodes: Nodes, folder: string, around: Around): Promise<number> {
  const { found, hosts, unreached, signal } = nodes;
  const { system, redactor } = around;
  const { paint, write: print } = writerOf(around.system.out, around, around.options);
  const now = (): number => system.clock.now() / 1000;
  const against = reasonsAgainst(found);
  const result = against.length === 0 ? await importCluster(found, hosts) : undefined;
  const imported = result?.ok === true ? result.value : undefined;
  const extra = extraOf(around.options);
  const health = await healthOf(found, { imported: imported?.draft, extra }, hosts, now);
  if (signal.aborted) return exitCodes.interrupted;

  const reasons = result?.ok === false ? [`hlb cannot compare the cluster with a project. ${result.error}`] : against;
  const refusal: Section = {
    title: 'hlb does not change this cluster',
    items: reasons.map((text) => ({ tone: 'bad', text })),
  };
  const sections = [
    ...clusterReport(found, health, imported, now()),
    ...unreachedReport(unreached, imported !== undefined),
    imported === undefined ? refusal : importReport(found, imported),
  ];
  print(reportLines(sections, paint));
  const clusterName = found.stored.clusterName === 'kubernetes' ? basename(resolve(folder)) : found.stored.clusterName;
  const day = new Date(system.clock.now()).toISOString().slice(0, 10);
  const page = redactor.text(reportPage(`${clusterName}, Kubernetes ${found.stored.kubernetesVersion}`, day, sections));
  if (imported === undefined) {
    const failed = writeFiles(folder, [{ path: pageFile, content: page }]);
    if (failed !== undefined) return refuse([failed], around);
    print([`Wrote ${join(folder, pageFile)}, and no project. No host was changed.`]);
    return exitCodes.refused;
  }
  const names = unreached.map(({ name }) => name);
  const key = 'backup_recipients' in extra ? undefined : await backupKey(system);
  if (key?.ok === false) return refuse([key.error], around);
  const given = { ...extra, ...(key && { backup_recipients: [key.value.recipient] }) };
  const project = { ...imported, clusterName, logins: nodes.logins, unreached: names, extra: given };
  const files = await writeProject(folder, { ...project, page, ca: health.ca }, around);
  if (!files.ok) return refuse([files.error], around);
  const { paths, newPassword } = files.value;
  print([`Wrote ${paths.join(', ')}${folder === '.' ? '' : ` in ${folder}`}. No host was changed.`]);
  print(key?.value.lines ?? []);
  if (newPassword !== undefined)
    print([`${newPassword} opens the secrets of the project. git ignores it, so keep a copy.`]);
  if (around.options.privateKey !== undefined)
    print([
      'The project does not name your key. Pass --private-key again, or add the key to ssh-agent or ~/.ssh/config.',
    ]);
  return unreached.length > 0 ? exitCodes.unreachable : showPlan(nodes, folder, files.value, around);
}

/** A second barrier, should a text of a host ever become a template. The playbooks need only their own templates and the project's. */
export const withoutLookups = (folder: string) => ({
  forbids: (request: Request): string | undefined =>
    request.kind === 'template' && pathIn(folder, relative(folder, resolve(folder, request.path))) !== undefined
      ? undefined
      : `hlb adopt runs no lookup, and the new project has one (${request.kind}). Read its files before you run "hlb plan"`,
});

/** Reads the project back from its files, and lets the rules of `hlb plan` judge it. */
async function showPlan({ passwords, logins }: Nodes, folder: string, files: Written, around: Around): Promise<number> {
  const { paint, write: print } = writerOf(around.system.out, around, around.options);
  const into = folder === '.' ? '' : `, after "cd ${shellQuote(folder)}"`;
  const extra = readExtraVars(around.options.extraVars ?? [], localFiles.readFile).variables.values();
  const ofOperator = JSON.stringify([...logins.values(), ...[...extra].map(({ term }) => toJson(written(term)))]);
  if (/\b(lookup|query|q) *\(/.test(ofOperator)) {
    print([`Your variables have lookups, which hlb adopt does not run in a new project. Run "hlb plan"${into}.`]);
    return exitCodes.ok;
  }
  const password = files.newPassword === undefined ? {} : { vaultPasswordFile: [join(folder, files.newPassword)] };
  const options = { ...around.options, ...password, inventory: [join(folder, inventoryFile)] };
  const due = await findDue('due.yml', options, around.system, passwords, withoutLookups(folder));
  if (typeof due === 'number') return due;
  print(['', paint('bold', `What "hlb plan" says${into}`), ...dueText(due.work, '', paint).map(due.redactor.text)]);
  return exitCodes.ok;
}
