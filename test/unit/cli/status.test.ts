import { describe, expect, it } from 'vitest';
import { prometheusText } from '../../../src/cli/status/prometheus.ts';
import { diagnosedText } from '../../../src/cli/status/show.ts';
import type { DiagnosedStatus } from '../../../src/cluster/guards/availability/diagnosed-status.ts';
import { answered } from '../../../src/cluster/model/snapshot.ts';
import { minorOf } from '../../../src/cluster/model/versions.ts';
import { overviewOf } from '../../../src/cluster/rules/overview.ts';
import { type Case, judged } from '../cluster/rules/judged.ts';
import { api, hosts, inventory } from '../cluster/rules/states.ts';

async function statusOf(one: Case): Promise<DiagnosedStatus> {
  const { cluster, node } = await inventory({ cluster_name: 'prod' });
  const described = hosts.map((name) => ({ cluster, node: node(name) }));
  return {
    verdict: 'ok',
    margin: { safe: true, needs: 1, weakest: undefined, failing: [] },
    etcd: { kind: 'unknown', reason: 'not asked' },
    overview: overviewOf(described, await judged(one), undefined),
    backups: new Map([
      ['cp1', { file: 'last.age', age_seconds: 600 }],
      ['cp2', undefined],
    ]),
    nodes: [],
    endpoints: [],
    apiServers: [],
    unreachable: [],
    unfinished: [],
    broken: [],
    failed: [],
    lost: [],
  };
}

describe('the table of hlb status', () => {
  const tableOf = async (one: Case): Promise<string> =>
    diagnosedText(await statusOf(one), '', { color: false }).join('\n');

  it('has one column for the version while all programs have the same', async () => {
    expect(await tableOf({})).toMatch(/^node +role +version +status/m);
  });

  it('shows the version that each API server runs in a reversible upgrade', async () => {
    const version = api.version.answered ? api.version.value : '';
    const emulated = `1.${minorOf(version)}`;
    const versions = answered({
      kubeadm: 'v1.99.1',
      kubelet: version,
      pods: { 'kube-apiserver': 'v1.99.1' },
      emulated,
    });
    const table = await tableOf({ states: { cp1: { versions } } });
    expect(table).toContain(`Kubernetes ${version}, in a reversible upgrade to v1.99.1\n`);
    expect(table).toMatch(/^node +role +kubelet +API server +status/m);
    expect(table).toContain(`cp1   control plane  ${version}  v1.99.1 (emulates ${emulated})  Ready\n`);
    expect(table).toContain(`cp2   control plane  ${version}  ${version}  `);
  });
});

describe('the metrics of hlb status', () => {
  const metricsOf = async (...names: readonly string[]): Promise<readonly string[]> => {
    const certificates = answered({
      leaves: names.map((name) => ({ name, days: 2, renewable: true })),
      authorities: [{ name: 'ca', days: -1 }],
    });
    const status = await statusOf({ states: { cp1: { certificates } } });
    return prometheusText(status, 0, (text) => text.replaceAll('se"cret', '***')).split('\n');
  };

  it('have the expiry of each certificate, and the age of each backup', async () => {
    expect(await metricsOf('apiserver')).toEqual(
      expect.arrayContaining([
        'hlb_certificate_expiry_seconds{cluster="prod",host="cp1",name="apiserver"} 172800',
        'hlb_certificate_expiry_seconds{cluster="prod",host="cp1",name="ca"} -86400',
        'hlb_backup_age_seconds{cluster="prod",source="schedule",host="cp1"} 600',
        'hlb_backup_age_seconds{cluster="prod",source="schedule",host="cp2"} +Inf',
      ]),
    );
  });

  it('let a host neither add a series nor repeat one', async () => {
    const forged = 'a\\"} 1\nhlb_cluster_healthy 0';
    const all = await metricsOf(forged, forged, 'se"cret');
    expect(all.filter((line) => line.includes('"cp1"') && line.endsWith(' 172800'))).toEqual([
      'hlb_certificate_expiry_seconds{cluster="prod",host="cp1",name="***"} 172800',
      String.raw`hlb_certificate_expiry_seconds{cluster="prod",host="cp1",name="a\\\"} 1 hlb_cluster_healthy 0"} 172800`,
    ]);
  });
});
