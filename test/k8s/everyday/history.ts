import { expect, onTestFinished } from 'vitest';
import type { Cluster } from '../../rig/cluster.ts';
import { setupHlb } from '../../rig/hlb.ts';
import { exits, inventory, runsOf, set } from '../operator.ts';

const folder = '/var/lib/hlb/history';

/** A controller with an empty home shows who has changed a setting, and a control plane regains what it has lost. */
export default async function (cluster: Cluster): Promise<void> {
  const other = await setupHlb();
  const apply = async (labels: Record<string, string> | undefined): Promise<string> => {
    set({ node_labels: labels });
    return (await runsOf(() => exits(0, 'apply')))[0] ?? 'none';
  };
  onTestFinished(() => set({ node_labels: undefined }));

  const id = await apply({ 'example.org/rack': 'r7' });
  const shown = await other.hlb(['runs', 'show', '-i', inventory]);
  expect(shown.stdout, shown.stderr).toMatch(new RegExp(`^run +${id}\nstate +ok\nstarted .* by \\S+ on \\S+`));
  expect(shown.stdout).toMatch(/^command +hlb apply$.*^plan .*example\.org\/rack.*r7.*^changed +[1-9]/ms);
  const stored = await cluster.ok('cp1', `cat ${folder}/${id}.run`);

  await cluster.ok('cp2', `rm -r ${folder}`);
  const next = await apply(undefined);
  expect(await cluster.ok('cp2', `cat ${folder}/${id}.run`)).toBe(stored);
  const listed = await other.hlb(['runs', '-i', inventory]);
  expect(listed.stdout.split('\n').slice(1, 3)).toEqual(
    [next, id].map((one) => expect.stringMatching(`^${one} .* ok .* hlb apply$`)),
  );
}
