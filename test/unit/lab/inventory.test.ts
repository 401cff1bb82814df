import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { inventoryPath, removeInventory, varsPath, writeInventory } from '../../../src/lab/inventory.ts';
import { labHosts } from '../../../src/lab/shape.ts';
import { setupHlb } from '../../rig/hlb.ts';

/** Writes the inventory of a lab with cp1 and w1 into a new project, and returns its path. */
function written(): string {
  const project = mkdtempSync(join(tmpdir(), 'hlb-lab-inventory-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const path = inventoryPath(project, 'lab');
  write(path, 1);
  return path;
}

function write(path: string, workers: number): void {
  const hosts = labHosts({ controlPlanes: 1, workers, balancers: 0 }, 0);
  writeInventory(path, { name: 'lab', hosts, user: 'ops', vars: { kubernetes_version: 'v1.33.4' } });
}

describe("a lab's inventory", () => {
  it('is the one that hlb init writes for its hosts, without a key for backups, and its variables override those in it', async () => {
    const [path, rig] = [written(), await setupHlb()];
    await rig.hlb(['init', 'lab', '--control-plane', 'cp1=198.18.1.11', '--workers', 'w1=198.18.1.101', '-u', 'ops']);
    expect(readFileSync(path, 'utf8')).toBe(
      (await rig.read('lab/inventory.yml')).replace(/ +backup_recipients:\n.*\n/, ''),
    );
    const { stdout } = await rig.hlb(['inventory', '-i', dirname(path), '--host', 'w1']);
    expect(JSON.parse(stdout)).toMatchObject({ ansible_become: true, kubernetes_version: 'v1.33.4' });
  });

  it('gains new hosts, and keeps the variables that the user has changed', () => {
    const path = written();
    const edited = readFileSync(varsPath(path), 'utf8').replace('v1.33.4', 'v1.34.3');
    writeFileSync(varsPath(path), edited);
    write(path, 2);
    expect(readFileSync(path, 'utf8')).toContain('w2:');
    expect(readFileSync(varsPath(path), 'utf8')).toBe(edited);
  });

  it('is removed with its folder', () => {
    const path = written();
    removeInventory(path, 'lab');
    expect(existsSync(dirname(path))).toBe(false);
  });

  it("is removed without the user's own files", () => {
    const path = written();
    const own = join(dirname(varsPath(path)), 'mine.yml');
    writeFileSync(own, 'a: 1\n');
    removeInventory(path, 'lab');
    expect([path, varsPath(path), own].filter((file) => existsSync(file))).toEqual([own]);
  });

  it('never replaces or removes an inventory of the user in the same place', () => {
    const path = written();
    rmSync(varsPath(path));
    writeFileSync(path, 'mine: {}\n');
    expect(() => write(path, 1)).toThrow(
      expect.objectContaining({ diagnostic: expect.objectContaining({ code: 'lab/inventory-taken' }) }),
    );
    removeInventory(path, 'lab');
    expect(readFileSync(path, 'utf8')).toBe('mine: {}\n');
  });

  it('has a short folder for the default lab', () => {
    expect(inventoryPath('/p', 'lab')).toBe('/p/inventory/lab/inventory.yml');
    expect(inventoryPath('/p', 'two')).toBe('/p/inventory/lab-two/inventory.yml');
  });
});
