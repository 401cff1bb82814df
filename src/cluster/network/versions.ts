import type { Revision } from '../addons/host/releases.ts';
import type { Work } from '../model/finding.ts';
import { isOlder, minorOf, numbersIn, seriesOf } from '../model/versions.ts';
import { plugins } from './plugins.ts';
import type { PluginChart } from './source.ts';

/** Returns why the plugin cannot go from its running version to the wanted one. */
export function versionObstacle({ plugin, release, version }: PluginChart, running: string): string | undefined {
  const [from, to] = [numbersIn(running), numbersIn(version)];
  return plugin?.oneMinorAtATime && from && to && Math.abs(to[1] - from[1]) > 1
    ? `${release} runs version ${running} and supports only steps of one minor version, but the inventory asks for ${version}`
    : undefined;
}

/** Warns if a plugin is not tested with a version of Kubernetes. hlb knows that only of the series that it pins, and of older ones. */
export function untestedPlugins(
  releases: readonly Pick<Revision, 'chart' | 'version'>[],
  kubernetesVersion: string,
): readonly Work[] {
  const minor = minorOf(kubernetesVersion);
  return [...plugins].flatMap(([name, { chart, version: pinned, testedWith }]): readonly Work[] => {
    const running = releases.find((one) => one.chart === chart)?.version;
    if (running === undefined || testedWith === undefined) return [];
    const [oldest, newest] = testedWith;
    const isUntested =
      seriesOf(running) === seriesOf(pinned)
        ? minor < oldest || minor > newest
        : isOlder(running, pinned) && minor > newest;
    const reason = `${name} ${running} is not tested with Kubernetes v1.${minor}; ${name} ${seriesOf(pinned)} is tested with v1.${oldest} to v1.${newest}`;
    return isUntested
      ? [
          {
            kind: 'warning',
            reason,
            advice: 'see "hlb doc network_plugin_version"',
          },
        ]
      : [];
  });
}
