import { describe, expect, it } from 'vitest';
import { ClusterModel } from '../../../src/cluster/model/settings/model.ts';

describe('backup_hook', () => {
  it('gets the line ends of Unix if it was saved on Windows', () => {
    expect(ClusterModel.shape.backup_hook.parse('\uFEFFcd /srv\r\ncp "$1" .\r\n')).toBe('cd /srv\ncp "$1" .\n');
  });
});
