import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { withoutLookups } from '../../../../src/cli/adopt/adopt.ts';
import { inventoryText } from '../../../../src/cli/adopt/project-text.ts';
import { type Draft, firstDraft, modelsOf } from '../../../../src/cluster/adoption/draft.ts';
import { traces } from '../../../../src/cluster/adoption/found.ts';
import { clusterOf, nodeOf } from '../../cluster/adoption/found.ts';
import { modelOf } from '../../cluster/described.ts';

describe('In an adopted project', () => {
  const cp1 = nodeOf('cp1');
  const draft = firstDraft(clusterOf([cp1, nodeOf('w1')]));
  const providerID = "#jinja2:variable_start_string:'[[', variable_end_string:']]'\n[[ lookup('pipe', 'id') ]]";
  const hosts: Draft['hosts'] = draft.hosts.map((host) =>
    host.isControlPlane ? host : { ...host, entries: [[['kubelet_config', 'providerID'], providerID]] },
  );
  const text = inventoryText(
    { draft: { ...draft, hosts }, clusterName: 'prod', logins: new Map(), unreached: [], extra: {} },
    String,
  );

  it("a worker's text stays that text, also if it chooses its own tags of a template", async () => {
    expect((await modelOf(text)).node('w1').kubelet_config).toEqual({ providerID });
  });

  it('a single worker does not choose the settings of its group', () => {
    expect(Object.keys(parse(text, { logLevel: 'silent' }).workers)).toEqual(['hosts']);
  });

  it("a worker's files choose neither its role, nor its address, nor the pod network", () => {
    const files = {
      manifests: cp1.host?.manifests ?? {},
      traces: [traces.caKey],
      cniFiles: ['10-hlb-bridge.conflist'],
    };
    expect(firstDraft(clusterOf([cp1, nodeOf('w1', files)]))).toEqual(draft);
  });

  it('a member of etcd is a control plane, although its Node has lost the label', () => {
    const cp2 = { ...nodeOf('cp2', { api: { metadata: { labels: {} } } }), isVouchedFor: true };
    expect(modelsOf(firstDraft(clusterOf([cp1, cp2]))).cluster.control_planes).toHaveLength(2);
  });

  it('hlb adopt answers no lookup but for the templates of the project and of its playbooks', () => {
    const { forbids } = withoutLookups('/prod');
    expect(forbids({ kind: 'pipe', command: 'id' })).toContain('runs no lookup');
    const paths = ['kube-vip.yaml.j2', '/prod/kube-vip.yaml', '/etc/shadow', '../key'];
    expect(paths.filter((path) => forbids({ kind: 'template', path }) === undefined)).toEqual(paths.slice(0, 2));
  });
});
