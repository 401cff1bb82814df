import { defineTest, type Test } from '../define.ts';
import { parseAddress } from '../net/address.ts';
import { firstOf, type Network, parseNetwork, within } from '../net/network.ts';
import { required } from '../runtime/signature.ts';
import { toText } from '../runtime/text.ts';

const collection = 'ansible.utils';

/** Unlike the filters, the tests take `10.0.0.1/8` for no network, since it has bits of a host. */
function strictNetwork(text: string): Network | undefined {
  const network = parseNetwork(text);
  return network !== undefined && network.ip === firstOf(network) ? network : undefined;
}

function ofVersions(kind: string, versions: readonly unknown[]): readonly Test[] {
  return [
    defineTest({
      name: kind.toLowerCase(),
      collection,
      summary: `Whether it is an ${kind} address or network`,
      run: (value) => versions.includes(strictNetwork(toText(value))?.version),
    }),
    defineTest({
      name: `${kind.toLowerCase()}_address`,
      collection,
      summary: `Whether it is an ${kind} address without a prefix`,
      run: (value) => versions.includes(parseAddress(toText(value))?.version),
    }),
  ];
}

export const ipTests: readonly Test[] = [
  ...ofVersions('IP', [4, 6]),
  ...ofVersions('IPv4', [4]),
  ...ofVersions('IPv6', [6]),
  defineTest({
    name: 'in_network',
    collection,
    summary: 'Whether an address or network is in a network',
    params: [required('network')],
    run(value, [network]) {
      const [inner, outer] = [value, network ?? ''].map((one) => strictNetwork(toText(one)));
      return inner !== undefined && outer !== undefined && within(inner, outer);
    },
  }),
];
