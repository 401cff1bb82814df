import type { RequestContent } from '../../serving-requests.ts';
import { command } from '../../../../host/ask.ts';
import type { CommandQuery } from '../../../../host/observation.ts';

/** Go and openssl skip different malformed blocks, so they might read different requests from a text with several. */
const oneBlock = /^-----BEGIN CERTIFICATE REQUEST-----\n[A-Za-z0-9+/=\n]{1,16384}-----END CERTIFICATE REQUEST-----\n?$/;

const script = [
  'printf %s "$1" | openssl req -noout -subject -nameopt RFC2253',
  '-text -reqopt no_header,no_version,no_subject,no_pubkey,no_attributes,no_sigdump',
].join(' ');

/** Asks openssl for the subject and the extensions of `spec.request`; undefined unless that is a single PEM block. */
export function contentQuery(request: string): CommandQuery | undefined {
  const pem = Buffer.from(request, 'base64').toString('latin1');
  if (!oneBlock.test(pem)) return undefined;
  return command(['sh', '-c', script, 'sh', pem], { answers: [{ code: 0, says: '^subject=' }] });
}

/** openssl prints line breaks inside a name as they are, so all of its output must have this form, not just one line. */
const printed = /^ *Requested Extensions:\n *X509v3 Subject Alternative Name: *\n +([\w .:,*-]+)\nsubject=(.*)\n?$/;

/** Returns undefined if the request has other extensions, or other kinds of names. */
export function contentOf(output: string): RequestContent | undefined {
  const [, list, subject] = printed.exec(output) ?? [];
  if (list === undefined || subject === undefined) return undefined;
  const names = list.split(', ');
  const after = (prefix: string): readonly string[] =>
    names.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
  const [dnsNames, addresses] = [after('DNS:'), after('IP Address:')];
  if (dnsNames.length + addresses.length < names.length) return undefined;
  return { subject: subject.split(','), dnsNames, addresses };
}
