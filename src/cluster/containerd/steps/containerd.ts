import { z } from 'zod';
import { decideContainerd, type Decision } from '../decide.ts';
import { effectiveOf, mismatches } from '../effective.ts';
import { ContainerdCluster, ContainerdNode } from '../inputs.ts';
import { authoritiesOf } from '../registries.ts';
import { distributionPackage } from '../release.ts';
import { parseToml } from '../toml.ts';
import { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { Finding, findingsOf } from '../../model/finding.ts';
import { containerdObstacles, containerdWork } from '../rules.ts';
import { textOf } from '../../../core/bytes.ts';
import { err } from '../../../core/result.ts';
import { command, file } from '../../../host/ask.ts';
import { crictlWords, socketPath } from '../../../host/crictl.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import type { Plan, Seen, Stage } from '../../../modules/contract/define.ts';
import type { Inputs } from '../../../modules/contract/need.ts';
import { choice, int, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, planOr, refuse, staged } from '../../../modules/contract/plan.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import { asking, containerdHost, containerdUnit } from '../host/containerd-host.ts';
import { fileNeed } from '../../kubeadm-config/host/kubeadm-render.ts';
import { rollbackMessage } from '../../model/rollback-message.ts';
import { complaintOf } from '../../objects/kubectl.ts';
import { defineStep } from '../../model/step.ts';
import { downloadDirectory, downloadPath, reconfigured, systemctl, written } from './containerd/changes.ts';

const params = z.strictObject({
  state: required(
    choice(['compared', 'checked', 'applied']),
    '`compared` only reports. `checked` also fails if `applied` would refuse. `applied` installs the `downloads`, writes the configuration, and restarts containerd if it must',
  ),
  timeout: withDefault(int({ min: 1 }), 120, 'Seconds until containerd must answer after a restart'),
  cluster: clusterParam(ContainerdCluster.extend(ClusterModel.pick({ inventory_dir: true }).shape)),
  node: nodeParam(ContainerdNode.extend(NodeModel.pick({ allow: true, is_control_plane: true }).shape)),
});
type Params = z.output<typeof params>;

const infoCommand = crictlWords('info');
const infoQuery = command(['sh', '-c', `[ -S ${socketPath} ] && exec "$@"`, 'sh', ...infoCommand], { answers: 'any' });

function compared(p: Params, seen: Seen, inputs: Inputs) {
  const readAuthority = (path: string): string => {
    const { content } = inputs(fileNeed(p.cluster, path));
    return content.kind === 'bytes' ? textOf(content.bytes) : '';
  };
  const { value, questions, missing } = asking(seen, (ask) => {
    const host = { ...containerdHost(ask), effective: effectiveOf(parseGoJson(ask(infoQuery)?.stdout ?? '')) };
    const decision = decideContainerd({ ...p, host, readAuthority });
    const downloads = decision.ok && p.state === 'applied' ? decision.value.downloads.map(downloadPath) : [];
    const absent = downloads.filter((path) => ask(file(path))?.exists !== true);
    return { host, decision, absent, isEnabled: ask(containerdUnit)?.unitFileState !== 'disabled' };
  });
  return { ...value, questions, decision: missing === undefined ? value.decision : err(missing) };
}

/** A written file proves nothing, so the restarted containerd is asked for its values. */
function readBack({ program, configPath, expected }: Decision): Stage {
  // Another question than before the restart.
  const info = command(infoCommand, { answers: 'any' });
  const dump = command([program, '--config', configPath, 'config', 'dump'], { answers: 'any' });
  return {
    observe: () => [info, dump],
    plan: (seen) => {
      const dumped = parseToml(configPath, seen(dump).stdout);
      const effective = effectiveOf(parseGoJson(seen(info).stdout), dumped.ok ? dumped.value : {});
      if (effective === undefined)
        return refuse(
          `crictl did not report the configuration of containerd: ${complaintOf({ ...seen(info), stdout: '' })}`,
          {
            help: 'Check that crictl is installed, and see "journalctl -u containerd"',
          },
        );
      const wrong = mismatches(effective, expected);
      if (wrong.length === 0) return plan([]);
      return refuse(wrong.join('; '), {
        help: `Something overrides ${configPath}. Compare its imports and "systemctl cat containerd" with "containerd config dump"`,
      });
    },
  };
}

function applying(p: Params, found: ReturnType<typeof compared>, decision: Decision, check: boolean): Plan {
  const { host, absent, isEnabled } = found;
  const [lacking] = decision.needsPackage ? [`the package ${distributionPackage}`] : absent;
  if (lacking !== undefined)
    return check
      ? plan([], { unknown: 'containerd is not installed yet' })
      : refuse(`Expected ${lacking} on the host, but it is missing`, {
          help: 'Use the role "containerd", which installs or downloads it first',
        });
  const enable = isEnabled && host.unit.state !== 'absent' ? [] : [systemctl('enable')];
  if (decision.restarts.length === 0) {
    return planOr([...written(decision.files), ...enable], 'containerd runs with the settings of the inventory');
  }
  const former = { ran: host.unit.state === 'running', servedCri: host.servesCri };
  return staged([...reconfigured(decision, former, p.timeout), ...enable], readBack(decision));
}

export default defineStep({
  name: 'containerd',
  summary:
    "Gives containerd the version and the settings that Kubernetes and the inventory need, and keeps the operator's own",
  params,
  returns: z.object({
    joined: z.boolean().meta({ description: 'Whether the host has joined a cluster' }),
    due: z.boolean().meta({ description: 'Whether containerd differs from the inventory' }),
    restarts: z.boolean().meta({ description: 'Whether `applied` restarts containerd' }),
    evicts: z.boolean().meta({ description: 'Whether the change needs a node without pods' }),
    packages: z.array(z.string()).meta({ description: 'Packages of the distribution that `applied` needs' }),
    downloads: z
      .array(z.object({ url: z.string(), dest: z.string(), checksum: z.string() }))
      .meta({ description: 'Files that `applied` needs, as arguments of `get_url`' }),
    download_directory: z.string().meta({ description: 'The directory of those files' }),
    findings: z.array(Finding).meta({ description: 'The differences of a joined node, for the module `due`' }),
  }),
  convergence: (p) => (p.state === 'applied' ? 'converges' : 'reads'),
  needs: (p: Params) => [...authoritiesOf(p.node).values()].map((path) => fileNeed(p.cluster, path)),
  observe: (p, seen, inputs) => compared(p, seen, inputs).questions,
  plan: (p, seen, inputs, { check }) => {
    if (p.state === 'compared') return plan([], { why: 'comparing changes nothing' });
    const found = compared(p, seen, inputs);
    const obstacles = containerdObstacles(p.node, found.decision);
    if (obstacles.length > 0 || !found.decision.ok) return refuse(obstacles.join('\n'));
    if (p.state === 'checked') return plan([], { why: 'containerd can get the settings of the inventory' });
    return applying(p, found, found.decision.value, check);
  },
  result: (p, seen, made, done, inputs, context) => {
    const { host, decision } = compared(p, seen, inputs);
    const decided = decision.ok ? decision.value : undefined;
    const failed = done.find(
      (one, at) => one.status === 'failed' && made.kind === 'plan' && made.changes[at]?.kind === 'transaction',
    );
    const work = host.joined ? containerdWork(p.node, decision, context.diff && p.state === 'compared') : [];
    return {
      joined: host.joined,
      due: decided === undefined || decided.restarts.length + decided.updates.length > 0,
      restarts: decided !== undefined && decided.restarts.length > 0,
      evicts: decided?.evicts ?? false,
      packages: decided?.needsPackage === true ? [distributionPackage] : [],
      downloads: (decided?.downloads ?? []).map((one) => ({
        url: one.url,
        dest: downloadPath(one),
        checksum: `sha256:${one.checksum}`,
      })),
      download_directory: downloadDirectory,
      findings: findingsOf([() => work], [{ node: { name: context.host } }]),
      ...(failed?.status === 'failed' ? { failed: true, msg: rollbackMessage('containerd', failed.stderr) } : {}),
    };
  },
  disrupts: (_p, made) => [
    made.kind === 'plan' && made.changes.some(({ kind }) => kind === 'transaction') ? 'node' : 'nothing',
  ],
  mayDisrupt: (p) => [p === undefined || p.state === 'applied' ? 'node' : 'nothing'],
});
