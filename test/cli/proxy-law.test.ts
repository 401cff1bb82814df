import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { exports } from '../../src/host/apply/script.ts';
import { anyProxy, clusterEnvironment } from '../../src/host/proxy.ts';
import { moduleGroups } from '../../src/project/builtin-modules.ts';
import { runCase } from '../../src/modules/testing/case.ts';
import { readCases } from '../../src/modules/testing/read-cases.ts';
import { setupHlb } from '../rig/hlb.ts';

/** Nothing that hlb sends to a cluster goes through the proxy of a host. */

const root = join(import.meta.dirname, '../..');
const proxy = 'http://127.0.0.1:9';

/** Returns every object in a value, at any depth. */
function objectsIn(value: unknown): readonly ReadonlyMap<string, unknown>[] {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return [];
  return [new Map(Object.entries(value)), ...Object.values(value).flatMap(objectsIn)];
}

/** Reports whether an argument list or a script runs a client of the cluster. Packages have the same names. */
function asksCluster(command: unknown): boolean {
  const [fields] = objectsIn(command);
  const given = fields?.get('argv') ?? fields?.get('shell') ?? command;
  const text = Array.isArray(given) ? given.join(' ') : typeof given === 'string' ? given : '';
  return /(^|[;|&(\n]|\bexec|-c)\s*'?(kubectl|kubeadm|etcdctl)'? '?(?!config\b|version\b)/.test(text);
}

describe("The host's proxy", () => {
  it('is removed under every name that kubeadm would copy, and that of the task stays', () => {
    const env = {
      PATH: process.env['PATH'],
      https_proxy: proxy,
      ALL_PROXY: proxy,
      npm_config_Proxy: proxy,
      GOPROXY: 'off',
    };
    const script = `${exports({ ...clusterEnvironment, NO_PROXY: 'a' })}env | grep -i proxy | sort`;
    expect(execFileSync('/bin/sh', ['-c', script], { env, encoding: 'utf8' })).toBe('GOPROXY=off\nNO_PROXY=a\n');
  });

  it('reaches a command of the operator, and no program of a cluster module', async () => {
    const { hlb, write, dir } = await setupHlb({
      hosts: 'cp1 ansible_connection=local\n',
      'play.yml':
        '- hosts: all\n  gather_facts: false\n  tasks:\n    - command: kubectl own\n    - cluster_info: {gather: [nodes]}\n',
    });
    await write('bin/kubectl', `#!/bin/sh\necho "proxy=$https_proxy" >> ${dir}/seen\n`, 0o755);
    await hlb(['play', 'play.yml', '-i', 'hosts'], { PATH: `${dir}/bin:${process.env['PATH']}`, https_proxy: proxy });
    expect(readFileSync(join(dir, 'seen'), 'utf8')).toBe(`proxy=${proxy}\nproxy=\n`);
  });

  it.each((moduleGroups['kubernetes'] ?? []).map((module) => [module.name, module] as const))(
    'is not used for the cluster by %s',
    (name, module) => {
      expect(module.downloads).toBeTypeOf('boolean');
      if (module.downloads === false) return;
      // A module that downloads keeps the proxy, so each of its requests to the cluster must remove it.
      const sent: unknown[] = [];
      const recording: typeof module = {
        ...module,
        observe: (...given) => {
          const observations = module.observe(...given);
          sent.push(observations);
          return observations;
        },
      };
      for (const one of readCases(join(root, 'test/golden/modules', name)))
        sent.push(runCase(recording, one.data).plan);
      const exposed = objectsIn(sent)
        .filter((one) => one.has('env') && asksCluster(one.get('argv') ?? one.get('command')))
        .filter((one) => !objectsIn(one.get('env')).some((env) => env.has(anyProxy) || env.has('NO_PROXY')));
      expect(exposed.map((one) => one.get('argv') ?? one.get('command'))).toEqual([]);
    },
  );

  it('is not used by a task of the shipped playbooks that calls uri or kubectl', () => {
    const folder = join(root, 'playbooks');
    const tasks = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.yml'))
      .flatMap((path) => objectsIn(parse(readFileSync(join(folder, path), 'utf8'))))
      .filter((task) => task.has('uri') || asksCluster(task.get('command') ?? task.get('shell')));
    const isDirect = (task: ReadonlyMap<string, unknown>): boolean =>
      objectsIn([task.get('uri'), task.get('environment')]).some(
        (one) =>
          one.get('use_proxy') === false || ['*', '{{ hlb_cluster.no_proxy }}'].includes(String(one.get('NO_PROXY'))),
      );
    expect(tasks.length).toBeGreaterThan(0);
    expect(tasks.filter((task) => !isDirect(task)).map((task) => task.get('name'))).toEqual([]);
  });
});
