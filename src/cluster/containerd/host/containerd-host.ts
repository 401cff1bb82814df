import { posix } from 'node:path';
import { type ContainerdHost, defaultConfigPath, recordPath } from '../decide.ts';
import { distributionPackage, releaseDirectory, releaseFiles } from '../release.ts';
import { proxyPattern } from '../units.ts';
import { numbersIn } from '../../model/versions.ts';
import { attempt, command, file, unit } from '../../../host/ask.ts';
import { socketPath } from '../../../host/crictl.ts';
import type { FactTable, Observation, Question, UnitFact } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { kubeletKubeconfig } from '../../../modules/contract/kubernetes.ts';

// What containerd reads depends on its unit and on its imports. So one function both names the questions and reads the answers.

/** Returns undefined for a question that has no answer yet, or has got none. */
export type Ask = <const Q extends Question>(question: Q) => FactTable[Q['kind']] | undefined;

/** `missing` says why `value` must not be used; it is undefined if all questions have answers. */
export function asking<T>(seen: Seen, read: (ask: Ask) => T) {
  const questions: Observation[] = [];
  const reasons: string[] = [];
  const value = read((question) => {
    const query = attempt(question);
    questions.push(query);
    const found = seen.maybe(query);
    if (found?.answered === true) return found.fact;
    reasons.push(found?.reason ?? "The imports of containerd's configuration are nested too deeply");
    return undefined;
  });
  return { value, questions, missing: reasons[0] };
}

const separator = '\u001e';

/** Prints the path and the text of each file that matches the pattern. */
const filesScript = String.raw`IFS=; for f in $1; do [ ! -f "$f" ] || { printf '\036%s\036' "$f"; cat -- "$f" || exit; }; done; printf '\036end'`;

function filesOf(ask: Ask, pattern: string): ReadonlyMap<string, string> {
  const query = command(['sh', '-c', filesScript, 'sh', pattern], { answers: [{ code: 0, says: `${separator}end$` }] });
  const parts = ask(query)?.stdout.split(separator).slice(1, -1) ?? [];
  const files = parts.flatMap((path, at) => (at % 2 === 0 ? [[path, parts[at + 1] ?? ''] as const] : []));
  // Go sorts the matches of a pattern by their bytes, and the shell by its locale.
  return new Map(files.sort(([one], [other]) => (one < other ? -1 : 1)));
}

const usualDirectories = [releaseDirectory, '/usr/bin'];

/** sudo on RHEL leaves /usr/local/bin out of PATH, and without a socket ctr waits for ten seconds. */
export function ctrCommand(program: string, ...args: readonly string[]): readonly string[] {
  const directories = new Set([...usualDirectories, ...(program === '' ? [] : [posix.dirname(program)])]);
  const script = `PATH=$1:$PATH; shift; [ -S ${socketPath} ] && exec ctr --connect-timeout 3s "$@"`;
  return ['sh', '-c', script, 'sh', [...directories].join(':'), ...args];
}

/** A line of `ctr plugins ls`. */
export const criIsLoaded = String.raw`^io\.containerd\.grpc\.v1 +cri .* ok *$`;

const versionIn = (text: string): string => numbersIn(text)?.join('.') ?? '';

function stateOf(service: UnitFact | undefined): ContainerdHost['unit']['state'] {
  if (service === undefined || service.loadState === 'not-found') return 'absent';
  if (service.loadState === 'masked') return 'masked';
  return service.activeState === 'active' ? 'running' : 'stopped';
}

/** With the PATH that systemd gives to services. */
const runcScript = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:$PATH; command -v runc';
const packageScript = `command -v containerd || apt-cache show --no-all-versions ${distributionPackage}`;

export const containerdUnit = unit('containerd');

/** Reads what a host has of containerd, without its effective values. */
export function containerdHost(ask: Ask): ContainerdHost {
  const output = (argv: readonly string[]): string => {
    const found = ask(command(argv, { answers: 'any' }));
    return found?.code === 0 ? found.stdout : '';
  };
  const exists = (path: string): boolean => ask(file(path, { follow: true }))?.exists === true;
  const service = ask(containerdUnit);
  const property = (name: string): string => service?.properties[name] ?? '';
  const words = /argv\[\]=(.*?) ; /.exec(property('ExecStart'))?.[1]?.split(' ') ?? [];
  const [started] = words;
  const usual = usualDirectories.map((directory) => `${directory}/containerd`);
  const programs = [...new Set([...(started === undefined ? [] : [started]), ...usual])]
    .map((path) => ({ path, version: versionIn(/^containerd .*/.exec(output([path, '--version']))?.[0] ?? '') }))
    .filter(({ version }) => version !== '');
  const ctr = (...args: readonly string[]): string => output(ctrCommand(started ?? '', ...args));
  const read = (pattern: string) => filesOf(ask, pattern);
  // Asked at once, so that a usual host needs one round trip.
  for (const pattern of [defaultConfigPath, recordPath, proxyPattern]) read(pattern);
  const docker = ask(unit('docker'));
  const dependents = [
    ...new Set(`${property('RequiredBy')} ${property('BoundBy')} ${property('ConsistsOf')}`.split(' ')),
  ];
  return {
    joined: exists(kubeletKubeconfig),
    machine: output(['uname', '-m']).trim(),
    hasApt: exists('/usr/bin/apt-get') && !exists('/etc/redhat-release'),
    packageVersion: versionIn(/^Version: .*/m.exec(output(['sh', '-c', packageScript]))?.[0] ?? ''),
    hasRunc: output(['sh', '-c', runcScript]) !== '',
    hasDocker: docker?.loadState === 'loaded',
    unit: {
      state: stateOf(service),
      command: words,
      killsContainers: !['process', 'none', ''].includes(property('KillMode')),
      dependents: dependents.filter(
        (name) => name.endsWith('.service') && name !== 'kubelet.service' && ask(unit(name))?.activeState === 'active',
      ),
    },
    program: programs[0],
    runningVersion: versionIn(ctr('version').split('Server:')[1] ?? ''),
    localPrograms: Object.values(releaseFiles)
      .flat()
      .filter((name) => exists(`${releaseDirectory}/${name}`)),
    images: ctr('--namespace=k8s.io', 'images', 'ls', '-q', 'name~=pause').split('\n'),
    effective: undefined,
    servesCri: new RegExp(criIsLoaded, 'm').test(ctr('plugins', 'ls')),
    read,
  };
}
