import { describe, expect, it } from 'vitest';
import { lastGoodBackup, scheduleWork } from '../../../../src/cluster/backup/schedule.ts';

const pem = (body: string): string => `-----BEGIN CERTIFICATE-----\n${btoa(body)}\n-----END CERTIFICATE-----\n`;
const record = `1000 /b/one.age\n${pem('old')}`;
const aged = (hours: number) => ({ file: '/b/one.age', age_seconds: hours * 3600 });

describe('a scheduled backup', () => {
  it('counts as long as the host trusts its CA', () => {
    expect(lastGoodBackup(record, pem('old'), 4600)).toEqual(aged(1));
    expect(lastGoodBackup(record, pem('new') + pem('old'), 4600)).toEqual(aged(1));
    expect(lastGoodBackup(record, pem('new'), 4600)).toBeUndefined();
  });

  it('is overdue an hour after its time, or if there is none', () => {
    expect(scheduleWork(6, false, aged(7))).toBeUndefined();
    expect(scheduleWork(6, false, aged(8))?.reason).toContain('the last good one is 8 h old, expected one every 6 h');
    expect(scheduleWork(6, false, undefined)?.reason).toContain('it has no good one');
  });

  it('is never overdue without a schedule, but a timer that is left is listed', () => {
    expect(scheduleWork(0, false, undefined)).toBeUndefined();
    expect(scheduleWork(0, true, undefined)?.reason).toContain('"backup_hours" is 0');
  });
});
