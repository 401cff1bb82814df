import { asDict, asOption } from '../runtime/coerce.ts';
import { known } from '../runtime/force.ts';
import { toText } from '../runtime/text.ts';
import type { Dict, Runtime } from '../runtime/value.ts';
import { textOf } from './answers.ts';

/** Returns the lines of the body that a server answers with, or the body in one piece. */
export function linesAt(url: string, options: Dict, rt: Runtime): readonly string[] {
  const own = (name: string): string | undefined => textOrNothing(options.get(name));
  /** Ansible takes these options also from variables such as `ansible_lookup_url_timeout`. */
  const shared = (name: string, variable = name): string | undefined =>
    own(name) ?? textOrNothing(rt.env.resolve(`ansible_lookup_url_${variable}`));
  const headers = [...asDict(options.get('headers'), 'The headers')];
  const text = textOf(
    {
      kind: 'url',
      url,
      headers: Object.fromEntries(headers.map(([name, value]) => [toText(name), toText(value)])),
      verifyTls: asOption(options.get('validate_certs')),
      useProxy: asOption(options.get('use_proxy')),
      username: own('username'),
      password: own('password'),
      force: shared('force'),
      timeout: shared('timeout'),
      agent: shared('http_agent', 'agent'),
      followRedirects: shared('follow_redirects'),
      useNetrc: shared('use_netrc'),
      unixSocket: shared('unix_socket'),
      caPath: shared('ca_path'),
    },
    rt,
  );
  if (!asOption(options.get('split_lines'))) return [text];
  // Ansible splits bytes, in which Python knows fewer line ends than in texts.
  return (text.match(/[^\r\n]*(?:\r\n|[\r\n])|[^\r\n]+$/g) ?? []).map((line) => line.replace(/[\r\n]+$/, ''));
}

function textOrNothing(value: Parameters<typeof known>[0]): string | undefined {
  const given = known(value);
  return given === null ? undefined : toText(given);
}
