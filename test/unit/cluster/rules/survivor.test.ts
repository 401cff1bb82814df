import { describe, expect, it } from 'vitest';
import { type EtcdData, type RecoveryInput, recoveryOf } from '../../../../src/cluster/etcd/survivor.ts';
import { answered, unanswered } from '../../../../src/cluster/model/snapshot.ts';

const addressOf = (name: string): string => `192.0.2.${name.slice(2)}`;
const dead = { unreachable: true, msg: '' } as const;
const at = (revision: number): EtcdData => ({
  revision: answered(revision),
  damaged: false,
  written_at: '',
  cluster_id: '',
  quorum: false,
  members: [],
  ca: ['own'],
});
const working = (revision: number, ...members: readonly string[]): EtcdData => ({
  ...at(revision),
  cluster_id: members.join(),
  quorum: true,
  members: members.map(addressOf),
});
const unreadable = { ...at(0), revision: unanswered('no space left') };
const damaged = { ...at(0), revision: unanswered('invalid database'), damaged: true };
const bumped = 1_000_000_100;

/** The states are those of cp1, cp2 and so on. */
function decide(states: readonly (EtcdData | typeof dead)[], given: Partial<RecoveryInput> = {}) {
  const named = states.map((state, index) => [`cp${index + 1}`, state] as const);
  const controlPlanes = named.map(([name]) => ({ name, address: addressOf(name) }));
  const lost = named.filter(([, state]) => state === dead).map(([name]) => name);
  return recoveryOf({ controlPlanes, states: new Map(named), lost, survivor: '', ...given });
}

const refusal = (message: string, help = '') => ({
  message: expect.stringContaining(message),
  help: expect.stringContaining(help),
});

describe('the recovery of a quorum', () => {
  it('needs no named survivor if the other databases are shown to be damaged', () => {
    expect(decide([damaged, damaged, at(100)])).toMatchObject({ survivor: 'cp3', fenced: ['cp1', 'cp2'] });
    expect(decide([damaged, unreadable, at(100)])).toEqual(refusal('Data that cannot be read may be the newest'));
  });

  it('does not count on members whose log is damaged, although their databases are readable', () => {
    const withDamagedLog = { ...at(100), damaged: true };
    expect(decide([withDamagedLog, withDamagedLog, at(100)])).toMatchObject({ survivor: 'cp3' });
  });

  it('keeps the newest data, and fences the other hosts that answer', () => {
    expect(decide([dead, at(90), dead, at(100), dead])).toMatchObject({
      survivor: 'cp4',
      rebuilds: true,
      fenced: ['cp2'],
      lost: ['cp1', 'cp3', 'cp5'],
    });
  });

  it('says how new the data is, and which writes can be lost', () => {
    expect(decide([dead, dead, { ...at(100), written_at: '2026-01-02T03:04:05Z' }])).toMatchObject({
      lines: [
        'Found: cp3 has revision 100, written at about 2026-01-02T03:04:05Z.',
        expect.stringContaining('Every write up to revision 100 stays'),
        expect.stringContaining('Later writes that only other members have applied are lost'),
        'cp1, cp2 must stay off until reinstalled.',
      ],
    });
  });

  it('needs a confirmation for every host that does not answer or was not asked', () => {
    expect(decide([dead, dead, at(100)], { lost: ['cp1'] })).toEqual(
      refusal('second cluster', '--allow host/lost=cp1,cp2'),
    );
    const limited = { states: new Map([['cp3', at(100)]]) };
    expect(decide([at(100), at(100), at(100)], limited)).toEqual(refusal('cannot reach cp1, cp2'));
  });

  it('refuses names that are no control planes with data', () => {
    expect(decide([dead, dead, at(100)], { lost: ['cp1', 'cp9'] })).toEqual(refusal('host/lost names cp9'));
    expect(decide([dead, at(0), at(100)], { survivor: 'cp2' })).toEqual(refusal('"survivor" is cp2', 'cp3'));
  });

  it('refuses without any data, and with hosts of two clusters', () => {
    expect(decide([dead, at(0), unreadable])).toEqual(refusal('No control plane has data'));
    expect(decide([dead, { ...at(900), ca: ['other'] }, at(100)])).toEqual(refusal('different clusters'));
  });

  it('does not touch a cluster that has a quorum', () => {
    const member = working(100, 'cp1', 'cp2', 'cp3');
    expect(decide([dead, member, member])).toEqual(refusal('has a quorum', 'hlb remove NAME --dead'));
    expect(decide([at(90), member, member], { survivor: 'cp1' })).toEqual(refusal('must not be rebuilt from cp1'));
    expect(decide([unreadable, member, member])).toMatchObject({ rebuilds: false, fenced: [] });
    expect(decide([at(100), member, member])).toMatchObject({ rebuilds: false, fenced: [] });
  });

  it('fences nobody if a member has a leader and does not list the others', () => {
    expect(decide([at(90), at(90), working(100)])).toEqual(refusal('has a quorum'));
  });

  it.each([
    ['most members could be repaired', [dead, at(90), at(100)], 'would have a quorum'],
    ['unreadable data may be newer', [dead, unreadable, at(100)], 'no space left'],
    ['a wiped member has begun an empty cluster', [working(1, 'cp1'), dead, at(100)], 'newer data'],
  ])('asks for the survivor if %s', (_, states, reason) => {
    expect(decide(states)).toEqual(refusal(reason, '-e survivor=cp3'));
    expect(decide(states, { survivor: 'cp3' })).toMatchObject({ survivor: 'cp3', rebuilds: true });
  });

  it('goes on without another rebuild after an interruption', () => {
    expect(decide([dead, at(0), working(bumped, 'cp3')])).toMatchObject({ rebuilds: false, fenced: ['cp2'] });
  });

  it('fences lost machines that have come back as a second cluster, once the survivor is named', () => {
    const old = working(120, 'cp1', 'cp2', 'cp3');
    const states = [old, old, working(bumped, 'cp3')];
    expect(decide(states)).toEqual(refusal('more than one cluster', '-e survivor=cp3'));
    expect(decide(states, { survivor: 'cp3' })).toMatchObject({ rebuilds: false, fenced: ['cp1', 'cp2'] });
  });

  it('does not take a rebuilt member for one of the old cluster, which still lists its address', () => {
    const old = working(120, 'cp1', 'cp2', 'cp3');
    expect(decide([old, old, working(bumped, 'cp3')], { survivor: 'cp1' })).toMatchObject({ fenced: ['cp3'] });
  });
});
