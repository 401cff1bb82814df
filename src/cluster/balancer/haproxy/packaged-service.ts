import { file, glob, unit } from '../../../host/ask.ts';
import type { FactOf, Observation } from '../../../host/observation.ts';
import { findApiBackend } from './api-backend.ts';
import { linesWith, parseConfig } from './parse.ts';

/** The service of haproxy's own package, which is the balancer of many clusters that hlb has not created. */
export const packagedService = {
  unit: unit('haproxy.service'),
  config: file('/etc/haproxy/haproxy.cfg', { contentLimit: 256 * 1024, exact: true }),
  /** Some units also load a folder such as conf.d. */
  further: glob('/etc/haproxy/*/*.cfg'),
} as const;

export const packagedQueries: readonly Observation[] = Object.values(packagedService);

type Known = <Query extends Observation>(query: Query) => FactOf<Query> | undefined;

/**
 * Reports whether that service is in use, balances this port for the host itself, and has no other servers. hlb stops the
 * service when it takes the balancer over, so one that has other clients stays with its operator.
 */
export function isPackagedBalancer(known: Known, port: number): boolean {
  const [service, config] = [known(packagedService.unit), known(packagedService.config)];
  if (config?.exists !== true || (service?.activeState !== 'active' && service?.unitFileState !== 'enabled'))
    return false;
  const source = { path: packagedService.config.path, text: new TextDecoder().decode(config.content) };
  const [sections, api] = [parseConfig(source), findApiBackend(source, port)];
  if (!sections.ok || !api.ok || known(packagedService.further)?.matches.length !== 0) return false;
  const { frontend, backend } = api.value;
  return sections.value.every((section) => {
    const binds = linesWith(section, 'bind');
    if (section.name === frontend && binds.length > 0) return binds.every(([, at]) => at?.text === `127.0.0.1:${port}`);
    const forwards = ['server', 'server-template', 'default_backend', 'use_backend'];
    return section.name === backend || forwards.every((keyword) => linesWith(section, keyword).length === 0);
  });
}
