import type { z } from 'zod';
import { endpointText } from '../../../core/address.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { filledText, int, required } from '../../../modules/contract/params.ts';
import { kubectlWords } from '../../objects/kubectl.ts';

/** The parameters of a module that asks the API server of its host, since a balancer may choose another one. */
export const ownServerParams = {
  address: required(filledText(), 'Address of the API server of the host'),
  port: required(int({ min: 1, max: 65_535 }), 'Its port'),
};
type OwnServer = z.output<z.ZodObject<typeof ownServerParams>>;

export const ownServerWords = ({ address, port }: OwnServer, argv: readonly string[]): readonly string[] =>
  kubectlWords(adminKubeconfig, [`--server=https://${endpointText(address, port)}`, ...argv]);
