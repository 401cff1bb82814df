import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Module } from '../src/modules/contract/define.ts';
import { moduleGroups } from '../src/project/builtin-modules.ts';
import { runCase } from '../src/modules/testing/api.ts';
import { readCases } from '../src/modules/testing/read-cases.ts';
import { setupHlb } from './rig/hlb.ts';
import { requires } from './rig/selection.ts';
import { shipped } from './rig/shipped.ts';

/** Finds the scripts in observations and changes, also inside transactions and waits. */
function scriptsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return [];
  if (Array.isArray(value) && /\b(ba)?sh$/.test(String(value[0])) && value[1] === '-c')
    return [`#!/bin/${String(value[0]).replace(/.*\//, '')}\n${String(value[2])}\n`];
  return Object.entries(value).flatMap(([key, one]) =>
    ['script', 'shell'].includes(key) && typeof one === 'string' ? `#!/bin/sh\n${one}\n` : scriptsIn(one),
  );
}

function renderedBy(module: Module): readonly string[] {
  const sent: unknown[] = [];
  const plan: Module['plan'] = (...given) => {
    sent.push(module.observe(...given), module.plan(...given));
    return module.plan(...given);
  };
  for (const { data } of readCases(join(import.meta.dirname, 'golden/modules', module.name)))
    runCase({ ...module, plan }, data);
  return scriptsIn(sent);
}

it(
  'the scripts that the modules for Kubernetes render in their cases pass shellcheck',
  requires('shellcheck'),
  async () => {
    const scripts = new Map(
      (moduleGroups['kubernetes'] ?? []).flatMap((module) =>
        renderedBy(module).map((text, at) => [text, `${module.name}-${at}.sh`] as const),
      ),
    );
    expect(scripts.size).toBeGreaterThan(80);
    const { dir } = await setupHlb(Object.fromEntries([...scripts].map(([text, file]) => [file, text])));
    const files = ['roles/network/files/hlb-pod-network', 'roles/balancer/files/hlb-drain'].map((path) =>
      shipped(path),
    );
    // A rendered list may have one item, and a shared fragment may set more variables than a script reads.
    const options = ['--severity=warning', '--exclude=SC2041,SC2043,SC2034'];
    const ran = spawnSync('shellcheck', [...options, ...files, ...scripts.values()], {
      cwd: dir,
      encoding: 'utf8',
    });
    expect(ran.status, ran.stdout + ran.stderr).toBe(0);
  },
);
