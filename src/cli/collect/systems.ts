import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseTarget, type TargetSystem, targetOf } from '../../cluster/offline/system.ts';
import type { Target } from '../../collect/job.ts';
import { problem } from '../../collect/problem.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { observe } from '../../engine/task/observe.ts';
import { seenIn } from '../../module/seen.ts';
import { facts as systemQuery, identityOf } from '../../modules/kubernetes/machine_info/system.ts';
import type { DescribedHost } from '../read-only/described-hosts.ts';

const example = 'such as debian-12-amd64, ubuntu-24.04-arm64 or rocky-9-amd64';

export function namedSystems(names: readonly string[]): Result<readonly TargetSystem[], Diagnostic> {
  const wrong = names.find((name) => parseTarget(name) === undefined);
  if (wrong === undefined) return ok(names.flatMap((name) => parseTarget(name) ?? []));
  const help = 'Write the distribution, its version and the architecture, amd64 or arm64';
  return err(problem('collect/system', `Expected a system ${example}, found "${wrong}"`, help));
}

export async function askedSystems(
  hosts: readonly DescribedHost[],
): Promise<Result<readonly TargetSystem[], Diagnostic>> {
  const answers = await Promise.all(
    hosts
      .filter(({ node }) => !node.skipped)
      .map(async ({ node, shell }): Promise<TargetSystem | string> => {
        const asked = await observe([systemQuery], shell);
        if (!asked.ok) return `${node.name}: ${asked.error.message}`;
        const facts = seenIn(asked.value.facts).maybe(systemQuery);
        return facts === undefined ? `${node.name}: it did not report its system` : targetOf(identityOf(facts));
      }),
  );
  const silent = answers.filter((one) => typeof one === 'string');
  if (silent.length === 0) return ok(answers.filter((one) => typeof one !== 'string'));
  const message = ['Cannot ask these hosts for their system:', ...silent].join('\n  ');
  return err(
    problem(
      'collect/system',
      message,
      `If this machine does not reach them, name each system with --system, ${example}`,
    ),
  );
}

/** Gives each system its file of `--sources`. For a distribution that hlb does not know, the file says whether it has apt or dnf. */
export function withSources(
  systems: readonly TargetSystem[],
  given: readonly string[],
  cwd: string,
): Result<readonly Target[], Diagnostic> {
  const files = new Map<string, string>();
  for (const one of given) {
    const [, name = '', file = ''] = /^([^=]*)=(.*\.(?:list|sources|repo))$/.exec(one) ?? [];
    const system = systems.find((known) => known.name === parseTarget(name)?.name);
    const help = `Write SYSTEM=FILE with one of ${[...new Set(systems.map((known) => known.name))].join(', ')}. The file ends in .list or .sources for apt, and in .repo for dnf`;
    if (system === undefined || system.family === (file.endsWith('.repo') ? 'debian' : 'rhel'))
      return err(
        problem('collect/system', `Expected a system and its repositories after --sources, found "${one}"`, help),
      );
    if (!existsSync(resolve(cwd, file)))
      return err(problem('collect/system', `Cannot find the file "${file}" of --sources`, help));
    files.set(system.name, resolve(cwd, file));
  }
  return ok(
    [...new Map(systems.map((system) => [system.name, system])).values()].map((system): Target => {
      const sources = files.get(system.name);
      if (sources === undefined) return { system, sources };
      return { system: { ...system, family: sources.endsWith('.repo') ? 'rhel' : 'debian' }, sources };
    }),
  );
}
