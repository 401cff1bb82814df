import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { rejected, renderQuery } from '../../../../src/cluster/kubeadm-config/host/kubeadm-render.ts';

it('a report reuses a rendering until the input, a patch or kubeadm changes, and a playbook never does', () => {
  const dir = mkdtempSync(join(tmpdir(), 'hlb-render-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  // Each call prints a different number.
  writeFileSync(join(dir, 'kubeadm'), '#!/bin/sh\n! grep -q wrong config.yaml || exit 1\necho $$\n', { mode: 0o755 });
  const render = (input: string, text = '', reuses = true) => {
    const { argv, env } = renderQuery(input, [{ name: 'etcd.yaml', text }], 'phase etcd local', '', reuses);
    const words = argv.slice(1).map((word) => word.replaceAll('/run/', `${dir}/`));
    const ran = spawnSync('sh', words, { env: { ...env, PATH: `${dir}:${process.env['PATH']}` }, encoding: 'utf8' });
    return ran.status === 0 ? ran.stdout : ran.status;
  };
  const first = render('a');
  expect(first).toMatch(/^\d+\n$/);
  expect(render('a')).toBe(first);
  expect(statSync(join(dir, 'hlb-rendered')).mode & 0o777).toBe(0o700);
  const others = [render('b'), render('a', 'patch'), render('a', '', false), render('a')];
  appendFileSync(join(dir, 'kubeadm'), '# newer\n');
  expect(new Set([first, ...others, render('a')]).size).toBe(6);
  expect([render('wrong'), render('wrong')]).toEqual([rejected, rejected]);
});
