import { describe, expect, it } from 'vitest';
import { renderingIn } from '../../../../src/cluster/addons/host/render.ts';

const secret = (pin: string): string =>
  `apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {pin: ${pin}}\n`;

/** Reads what Helm prints for a release, whose dry run has succeeded. */
function rendered(release: object) {
  const chart = { metadata: { name: 'shop', version: '1.0.0' } };
  const stored = {
    name: 'shop',
    namespace: 'shop',
    version: 1,
    info: { status: 'pending-install' },
    chart,
    ...release,
  };
  const stdout = ['version: 1.0.0', '', JSON.stringify(stored), '']
    .map((part) => `${part}\u001e0\u001e\u001e`)
    .join('');
  return renderingIn({ code: 0, stdout, stderr: '' }, 'shop');
}

describe('a Secret of a chart', () => {
  it.each([{ manifest: secret('271828') }, { hooks: [{ manifest: secret('271828'), events: ['pre-install'] }] }])(
    'is refused with an unquoted number, which the error does not show (%#)',
    (release) => {
      expect(() => rendered(release)).toThrow(/^\D*the Secret a has no text in "pin"\D*$/);
    },
  );

  it('passes with a quoted one', () => {
    expect(rendered({ manifest: secret('"271828"') }).objects).toHaveLength(1);
  });
});
