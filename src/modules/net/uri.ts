import { posix } from 'node:path';
import { z } from 'zod';
import type { DataObject } from '../../core/value.ts';
import { file, glob } from '../../host/ask.ts';
import type { FileQuery, Observation } from '../../host/observation.ts';
import { attributeFields, attributeReturns, attributesOf, identityQueries } from '../lib/attributes.ts';
import { removePath, writeFile } from '../contract/change.ts';
import { type Context, defineModule, type Seen } from '../contract/define.ts';
import { temporaryPath, urlName, writtenQuery } from '../lib/destination.ts';
import { flagQueries, withFlags } from '../lib/file-flags.ts';
import { plan } from '../contract/plan.ts';
import { planFilled } from '../lib/put-file.ts';
import { answerFields, answerOfFact, answerOfRun } from './uri/answer.ts';
import { type UriParams, uriParams } from './uri/params.ts';
import { isRead, readQuery, requestRun, savingScript } from './uri/request.ts';

const placeQuery = (path: string): FileQuery => file(path, { follow: true });

/** In a directory, the file gets the last part of the URL as its name. */
function pathOf(p: UriParams, dest: string, seen: Seen): string {
  const fact = seen.maybe(placeQuery(dest));
  const isFolder = dest.endsWith('/') || (fact?.exists === true && fact.type === 'directory');
  return isFolder ? posix.join(dest, urlName(p.url)) : dest;
}

/** The result has no checksum of the file. */
const withoutSums = (context: Context): Context => ({ ...context, unread: true });

/** Returns why no request is necessary; undefined if it must be sent. */
function idleReason(p: UriParams, seen: Seen): string | undefined {
  if (p.creates !== undefined && seen(glob(p.creates)).matches.length > 0)
    return `skipped, since '${p.creates}' exists`;
  if (p.removes !== undefined && seen(glob(p.removes)).matches.length === 0) {
    return `skipped, since '${p.removes}' does not exist`;
  }
  return undefined;
}

function guards(p: UriParams): readonly Observation[] {
  return [p.creates, p.removes].flatMap((pattern) => (pattern === undefined ? [] : [glob(pattern)]));
}

export default defineModule({
  name: 'uri',
  aliases: ['ansible.builtin.uri', 'ansible.legacy.uri'],
  summary: 'Sends an HTTP request from the host',
  examples: [
    'uri:\n  url: https://127.0.0.1:16443/readyz\n  ca_path: /etc/kubernetes/pki/ca.crt\n  return_content: true\nregister: ready\nuntil: ready.content == "ok"\nretries: 30\ndelay: 2',
    'uri:\n  url: https://hooks.example.org/deploy\n  method: POST\n  body_format: json\n  body:\n    host: "{{ inventory_hostname }}"\n  status_code: [200, 202]',
  ],
  params: uriParams,
  returns: z.looseObject({
    url: z.string().meta({ description: 'The URL' }),
    status: z.int().optional().meta({ description: 'Status of the answer; -1 without an answer' }),
    content: z.string().optional().meta({ description: 'The body, if it was requested' }),
    json: z.unknown().optional().meta({ description: 'The parsed body, if it is JSON' }),
    redirected: z.boolean().optional().meta({ description: 'Whether the request was redirected' }),
    elapsed: z.int().optional().meta({ description: 'Seconds that it took' }),
    cookies: z.looseObject({}).optional().meta({ description: 'Cookies that the answer sets' }),
    cookies_string: z.string().optional().meta({ description: 'The cookies as the value of a Cookie header' }),
    path: z.string().optional().meta({ description: 'File that got the body' }),
    ...attributeReturns,
  }),
  convergence: (p) => (isRead(p) ? (p.dest === undefined ? 'reads' : 'converges') : 'always'),
  needs: (p) => (p.src === undefined || p.remote_src ? [] : [{ kind: 'file', src: p.src }]),
  observe: (p, seen) => {
    const blocked = guards(p).length > 0 && !guards(p).every((one) => seen.maybe(one) !== undefined);
    if (blocked || idleReason(p, seen) !== undefined) return guards(p);
    if (p.dest === undefined) return [...guards(p), ...(isRead(p) ? [readQuery(p)] : [])];
    const below = pathOf(p, p.dest, seen);
    return [
      ...guards(p),
      placeQuery(p.dest),
      ...(below === p.dest ? [] : [placeQuery(below)]),
      ...identityQueries(p),
      ...flagQueries(below, p.attributes),
    ];
  },
  plan: (p, seen, inputs, context) => {
    const idle = idleReason(p, seen);
    if (idle !== undefined) return plan([], { why: idle });
    if (p.dest !== undefined) {
      const path = pathOf(p, p.dest, seen);
      const fill = { path, script: savingScript(p), summary: `save ${p.url} as ${path}`, backup: false, follow: true };
      const planned = planFilled(fill, attributesOf(p), seen(placeQuery(path)), seen, withoutSums(context));
      return withFlags(planned, path, p.attributes, seen, context);
    }
    if (isRead(p)) return plan([], { why: 'a request that only reads changes nothing' });
    const unknown = 'what a request changes is only known once it was sent';
    if (p.src === undefined || p.remote_src) return plan([requestRun(p, p.src)], { unknown });
    const { content } = inputs({ kind: 'file', src: p.src });
    const at = temporaryPath(content.sha256, 'body', context);
    const bring = writeFile(at, content, { mode: 0o600, quiet: true, temporary: true });
    return plan([bring, requestRun(p, at), { ...removePath(at), quiet: true }], { unknown });
  },
  result: (p, seen, planned, done, _inputs, context): DataObject => {
    const idle = idleReason(p, seen);
    if (idle !== undefined) return { msg: idle, stdout: idle, stdout_lines: [idle], url: p.url, changed: false };
    const wanted = { statuses: p.status_code, content: p.return_content };
    if (p.dest === undefined && isRead(p)) return answerFields(answerOfFact(seen(readQuery(p))), p.url, wanted);
    const changes = planned.kind === 'plan' ? planned.changes : [];
    const outcome = done[changes.findIndex(({ kind }) => kind !== 'write-file')];
    if (outcome === undefined || outcome.status === 'skipped') return { url: p.url };
    const fields = answerFields(answerOfRun(outcome, p.url), p.url, wanted);
    if (p.dest === undefined || outcome.status !== 'done') return fields;
    const path = pathOf(p, p.dest, seen);
    const written = seen.maybe(writtenQuery(path, withoutSums(context)));
    return { ...fields, path, dest: path, ...attributeFields(p, written, seen, { type: 'file' }) };
  },
});
