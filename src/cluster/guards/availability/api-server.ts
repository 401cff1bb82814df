import { isIP } from 'node:net';
import { endpointText, sameAddress } from '../../../core/address.ts';
import { http } from '../../../host/ask.ts';
import { type Facts, factOf } from '../../../host/facts.ts';
import type { HttpQuery, Observation } from '../../../host/observation.ts';
import { clusterCa, clusterCaQuery } from '../../model/certificate.ts';
import type { Server } from '../../balancer/haproxy/config.ts';

/** The state of an API server, as it reports it at its own address. */
export interface ReadyStatus {
  /**
   * True if /readyz returned 200 with a certificate of the CA on the asking host. A server whose join is incomplete
   * keeps returning 403 and is not ready.
   */
  readonly ready: boolean;
  /** The status code of the response; absent if there was none. */
  readonly status?: number;
  /** The reason why there was no response. */
  readonly error?: string;
  /** Set if the server belongs to another cluster, according to its certificate or the CA on its host. */
  readonly foreign?: true;
}

/**
 * Asks the server at its own address, not through a balancer. The time limit is 3 s, because a server that drops
 * packets would delay the whole check.
 */
function readyQuery({ address, port }: Server, isVerified: boolean): HttpQuery {
  return http(`https://${endpointText(address, port)}/readyz`, {
    verifyTls: isVerified,
    ...(isVerified ? { caFile: clusterCa } : {}),
    followRedirects: false,
    timeoutMs: 3000,
  });
}

/**
 * Returns the queries for a server. Called again with the new facts: a host without a CA, such as a dedicated balancer,
 * cannot verify the certificate and asks without verification.
 */
export function readyQueries(server: Server, facts: Facts): readonly Observation[] {
  const isAskedAgain = isUnverifiable(server, facts);
  return [readyQuery(server, true), clusterCaQuery, ...(isAskedAgain ? [readyQuery(server, false)] : [])];
}

/**
 * Reports whether the host has no CA, or the certificate lacks the server's address from the inventory. In the second
 * case the certificate chain is valid, because curl, wget and Node verify it first.
 */
function isUnverifiable(server: Server, facts: Facts): boolean {
  const { error = '' } = factOf(facts, readyQuery(server, true)) ?? {};
  return factOf(facts, clusterCaQuery)?.exists === false || /subject name|does not match/.test(error);
}

/**
 * Matches the errors of OpenSSL (and of curl, wget and Node) for a certificate signed by another CA. All CAs of kubeadm
 * have the same name, so the error may be about the signature. An expired certificate does not match, because it still
 * belongs to this cluster.
 */
const isOtherCa = /self.signed|issuer|signature|unable to verify/i;

/** Returns the state of an API server; undefined if the asking host could not answer. */
export function readyStatus(server: Server, facts: Facts): ReadyStatus | undefined {
  const fact = factOf(facts, readyQuery(server, !isUnverifiable(server, facts)));
  if (fact === undefined) return undefined;
  const { error = 'No answer' } = fact;
  if (fact.status === 0) return { ready: false, error, ...(isOtherCa.test(error) ? { foreign: true } : {}) };
  return { ready: fact.status === 200, status: fact.status };
}

/**
 * Finds the API server behind a balancer's server line, which may have another name there. Compares addresses. If the
 * inventory contains a host name instead, compares the names, because haproxy reports only resolved addresses.
 */
export function apiServerAt(
  apiServers: readonly Server[],
  found: { readonly name: string; readonly address?: string; readonly port?: number },
): Server | undefined {
  const { name, address, port } = found;
  if (address === undefined) return apiServers.find((one) => one.name === name);
  return (
    apiServers.find((one) => sameAddress(one.address, address) && one.port === port) ??
    apiServers.find((one) => one.name === name && one.port === port && isIP(one.address) !== isIP(address))
  );
}

export function readyText({ ready, status, error, foreign }: ReadyStatus): string {
  if (ready) return 'ready';
  if (foreign === true) return `belongs to another cluster (${error ?? ''})`;
  return status === undefined ? `does not answer (${error ?? 'no reason given'})` : `answers ${status}`;
}
