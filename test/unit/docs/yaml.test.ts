import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Diagnostic } from '../../../src/core/diagnostic.ts';
import { formatDiagnostics } from '../../../src/core/diagnostic-text.ts';
import { loadInventory } from '../../../src/project/inventory/load.ts';
import { indent, load } from '../project/playbook/harness.ts';
import { checked } from './checked.ts';
import { type Fence, fences } from './pages.ts';

/** What the guides show must be what hlb takes. */

const yaml = fences.filter((fence) => fence.language === 'yaml');

function told(diagnostics: readonly Diagnostic[]): string {
  return formatDiagnostics(diagnostics, 'text', { color: false });
}

/** A list of plays, or of the tasks of one. */
function playbookOf({ text, place }: Fence): string {
  const items: unknown = parse(text);
  if (!Array.isArray(items)) throw new Error(`${place} is not a list: name its kind after \`\`\`yaml`);
  const isPlay = (item: unknown): boolean =>
    typeof item === 'object' && item !== null && ('hosts' in item || 'import_playbook' in item);
  return items.some(isPlay) ? text : `- hosts: all\n  tasks:\n${indent(text)}`;
}

async function readInventory(text: string) {
  const folder = mkdtempSync(join(tmpdir(), 'hlb-docs-'));
  try {
    const path = join(folder, 'hosts.yml');
    writeFileSync(path, text);
    return await loadInventory({
      sources: [path],
      playbookDirs: [],
      runProgram: () => Promise.reject(new Error('There is no program')),
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

describe('YAML in the guides', () => {
  it('is of a kind that is tested', () => {
    expect(yaml.filter(({ kind }) => !['', 'inventory', 'vars', 'case', 'own', 'file'].includes(kind))).toEqual([]);
    expect(fences.filter(({ language }) => ['yml', ''].includes(language))).toEqual([]);
  });

  for (const fence of yaml.filter(({ kind }) => kind === '')) {
    it(`is a playbook or tasks without a mistake at ${fence.place}`, () => {
      const { playbooks, diagnostics } = load(playbookOf(fence));
      expect(told(diagnostics)).toBe('');
      expect(playbooks.flatMap((one) => one.plays)).not.toEqual([]);
    });
  }

  const ofGroup = (text: string): string => `all:\n  hosts: {cp1: {}}\n  vars:\n${indent(text)}`;
  for (const { kind, text, place } of yaml.filter((fence) => ['inventory', 'vars'].includes(fence.kind))) {
    it(`is an inventory, or variables of a group, without a mistake at ${place}`, async () => {
      const whole = kind === 'vars' ? ofGroup(text) : text;
      const { inventory, diagnostics } = await readInventory(whole);
      expect(told(diagnostics)).toBe('');
      expect(inventory.hosts.size).toBeGreaterThan(0);
      // The reader provides these variables, and the files that an example names.
      const own = [
        '-e',
        `vault_mirror_password=secret containerd_sha256=${'a'.repeat(64)} runc_sha256=${'b'.repeat(64)}`,
      ];
      const found = await checked(['settings.yml', ...own], whole);
      expect(found.filter((line) => !/cluster\/bad-file|playbook\/unread-variable/.test(line))).toEqual([]);
    });
  }

  it('would be refused with a setting of the wrong type', async () => {
    expect(await checked(['settings.yml'], ofGroup('lb_port: banana'))).toEqual([expect.stringContaining('lb_port')]);
  });
});
