import { dirname, join } from 'node:path';
import { messageOf } from '../../src/core/result.ts';
import { archiveOf, beginRecording, packRecording, type Point } from '../rig/simulation/cuts.ts';
import { buildProgram } from '../rig/simulation/runs.ts';
import { project as sources } from '../runner/suites.ts';
import { log, logFile, projectFolder, withProgram } from './operator.ts';
import type { Stage, Story } from './story.ts';

export const isRecording = process.env['HLB_RECORD_CUTS'] === '1';

const on = (host: string, ...steps: readonly (string | Omit<Point, 'host'>)[]): readonly Point[] =>
  steps.map((step) => ({ host, ...(typeof step === 'string' ? { after: step } : step) }));

const [drained, restarted, putBack] = ['drain apiservers/', 'restart ', 'put back apiservers/'];
const [cordoned, installed] = ['cordon node', 'apt-get install kubelet'];
/** The first call of kubeadm on a node only checks it. */
const upgradedByKubeadm = { after: 'kubeadm upgrade', times: 2 };

/** Each cut costs a dry run, so only the distinct steps have one. */
const points: Readonly<Record<string, readonly Point[]>> = {
  'restart-control-plane': [
    ...on('cp1', drained, restarted, putBack),
    ...on('cp2', drained, restarted, putBack),
    ...on('cp3', drained, restarted),
  ],
  // The story kills hlb on cp2, at a time that a cut there would shift.
  upgrade: [
    ...on('cp1', 'run config=', cordoned, installed, 'renew ', restarted, upgradedByKubeadm, putBack),
    ...on('cp3', drained, restarted, putBack),
    ...on('w1', cordoned, installed, upgradedByKubeadm, 'systemctl restart kubelet'),
  ],
};

/** A failure of the recorder is only reported, since the story is worth its time without it. */
function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    log(`recorder: FAILED: ${messageOf(error)}`);
    process.stderr.write(`The cut points were not recorded: ${messageOf(error)}\n`);
    return undefined;
  }
}

/** With HLB_RECORD_CUTS=1, records the cut points of the measured work. */
export function recordingCuts({ playbook, planned = [] }: Story, stage: Stage): Stage {
  const own = points[playbook];
  if (!isRecording || own === undefined) return stage;
  const labs = dirname(logFile);
  const folder = join(labs, 'cuts', playbook);
  const job = { command: [`${playbook}.yml`, ...planned], points: own, keepsRun: playbook === 'restart-control-plane' };
  const measured: Stage['measured'] = async (work, nodes) => {
    const recorder = attempt(() => [buildProgram('recorder'), beginRecording(folder, projectFolder, job)]);
    if (recorder === undefined) return stage.measured(work, nodes);
    await withProgram(recorder, () => stage.measured(work, nodes));
    attempt(() => log(`recorder: saved ${packRecording(folder, archiveOf(playbook), [labs, sources]).length} cuts`));
  };
  return { ...stage, measured };
}
