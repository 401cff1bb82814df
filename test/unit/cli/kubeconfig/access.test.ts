import { describe, expect, it } from 'vitest';
import { accessLines } from '../../../../src/cli/kubeconfig/access-text.ts';
import { accessIn, type AccessState, type Issued, needlessKeys } from '../../../../src/cli/kubeconfig/access.ts';
import type { Binding } from '../../../../src/cluster/certificates/access.ts';

const binding = (name: string, role: string, subject: string, namespace?: string): Binding => {
  const [kind = '', subjectName = ''] = subject.split(' ');
  return { metadata: { name, namespace }, roleRef: { name: role }, subjects: [{ kind, name: subjectName }] };
};
const issued = (user: string, group: string, day: number, ca = 'present'): Issued => ({
  user,
  groups: [group],
  expires: `2030-01-${day}T08:00:00.000Z`,
  cas: [ca],
});
const stateOf = (bindings: readonly Binding[], records: Readonly<Record<string, Issued>>): AccessState => ({
  bindings,
  issued: new Map(Object.entries(records)),
  cas: ['present'],
  now: Date.parse('2030-01-15T00:00:00Z'),
});
const rowsOf = (state: AccessState): readonly string[] =>
  accessLines(accessIn(state))
    .slice(1)
    .map((line) => line.replaceAll(/ {2,}/g, ' | '));

const ofAlice = binding('hlb:view:alice', 'hlb:view', 'Group hlb:view:alice:new');

describe('the list of access', () => {
  it('has the certificate that works longest, and not the last one', () => {
    const records = { a: issued('alice', 'hlb:view:alice:new', 20), b: issued('alice', 'hlb:view:alice:new', 16) };
    expect(rowsOf(stateOf([ofAlice], records))).toEqual([
      'alice | 2030-01-20 08:00 UTC | view (reads nodes and workloads, but no Secrets)',
    ]);
  });

  it.each([
    ['its time has passed', issued('alice', 'hlb:view:alice:new', 14)],
    ['the CA was rotated', issued('alice', 'hlb:view:alice:new', 20, 'former')],
  ])('shows a certificate as expired if %s', (_, a) => {
    expect(accessIn(stateOf([ofAlice], { a }))).toMatchObject([{ name: 'alice', expired: true }]);
  });

  it('leaves out a revoked certificate, unless a binding names its user', () => {
    const records = { a: issued('alice', 'hlb:admin:alice:old', 20) };
    expect(accessIn(stateOf([], records))).toEqual([]);
    expect(rowsOf(stateOf([binding('hers', 'edit', 'User alice', 'shop')], records))).toEqual([
      'alice | 2030-01-20 08:00 UTC | revoked, but as a user: edit in shop (binding hers)',
    ]);
  });

  it('has the bindings of a group', () => {
    const records = { a: issued('ci', 'deployers', 20), b: issued('new', 'unbound', 20), c: issued('old', 'x', 14) };
    expect(rowsOf(stateOf([binding('deploy', 'edit', 'Group deployers', 'shop')], records))).toEqual([
      'ci | 2030-01-20 08:00 UTC | group deployers: edit in shop (binding deploy)',
      'new | 2030-01-20 08:00 UTC | group unbound: none, since no binding names it',
    ]);
  });

  it('knows no end for the binding of an earlier hlb, even after a recorded certificate', () => {
    const earlier = binding('hlb:admin:bob', 'cluster-admin', 'Group hlb:admin:bob');
    expect(accessIn(stateOf([earlier], { a: issued('bob', 'hlb:admin:bob', 14) }))).toMatchObject([
      { name: 'bob', role: 'admin', expires: null, expired: false },
    ]);
  });
});

it('the record keeps one certificate for each identity that has a valid one or a binding', () => {
  const records = {
    lastOfBinding: issued('alice', 'hlb:view:alice:new', 14),
    older: issued('alice', 'hlb:view:alice:new', 13),
    revokedAndValid: issued('alice', 'hlb:view:alice:old', 20),
    longest: issued('ci', 'deployers', 20),
    shorter: issued('ci', 'deployers', 16),
    ofFormerCa: issued('ci', 'deployers', 25, 'former'),
    expired: issued('old', 'deployers', 14),
  };
  expect(needlessKeys(stateOf([ofAlice], records))).toEqual(['older', 'shorter', 'ofFormerCa', 'expired']);
});
