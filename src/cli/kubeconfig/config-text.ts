import { type Document, isMap, isSeq, parseDocument, stringify } from 'yaml';
import { z } from 'zod';
import { valueIn } from '../../cluster/kubeadm-config/fields.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { certificateFingerprints } from '../../cluster/model/certificate.ts';
import type { Credentials, Server } from './server.ts';

/** One context with its cluster and its user. All three have the same name. */
export interface Context {
  readonly name: string;
  readonly ca: string;
  readonly server: Server;
  readonly credentials: Credentials;
}

const Body = z.looseObject({
  extensions: z.array(z.object({ name: z.string(), extension: z.unknown() })).nullish(),
});
const Entries = z
  .array(z.object({ name: z.coerce.string(), cluster: Body.nullish(), user: Body.nullish(), context: Body.nullish() }))
  .nullish();
const Content = z.strictObject({
  apiVersion: z.literal('v1').optional(),
  kind: z.literal('Config').optional(),
  'current-context': z.unknown().optional(),
  preferences: z.unknown().optional(),
  extensions: z.unknown().optional(),
  clusters: Entries,
  users: Entries,
  contexts: Entries,
});
const kinds = ['cluster', 'user', 'context'] as const;

/** Marks the entries that hlb wrote, with the cluster that they belong to. kubectl keeps extensions. */
const Mark = z.object({ name: z.literal('hlb'), extension: z.object({ cluster: z.string() }) });

export interface Config {
  /** Keeps the comments and the quotes of the text. */
  readonly document: Document;
  readonly content: z.output<typeof Content>;
}

export const emptyConfig = (): Config => ({ document: parseDocument('apiVersion: v1\nkind: Config\n'), content: {} });

/** Parses a kubeconfig. An error quotes nothing of the text, which holds keys and tokens. */
export function parseConfig(text: string): Result<Config, string> {
  const document = parseDocument(text);
  const [error] = document.errors;
  if (error !== undefined) return err(`line ${error.linePos?.[0].line ?? 1} is not valid YAML`);
  if (document.contents === null) return ok(emptyConfig());
  const data = valueIn(document, Content);
  return data === undefined
    ? err('expected "apiVersion: v1", "kind: Config", and lists of clusters, users and contexts')
    : ok({ document, content: data });
}

/** Identifies a cluster by its CA, since many clusters have the same name. */
export function clusterId(ca: string): string {
  return (certificateFingerprints(ca)[0] ?? '').slice(0, 16);
}

/** Lists all entries. `writtenFor` is the id of a cluster if hlb wrote the entry. */
export function entriesOf({
  content,
}: Config): readonly { readonly name: string; readonly writtenFor: string | undefined }[] {
  return kinds.flatMap((kind) =>
    (content[`${kind}s`] ?? []).map((entry) => {
      const mark = entry[kind]?.extensions?.find(({ name }) => name === 'hlb');
      return { name: entry.name, writtenFor: Mark.safeParse(mark).data?.extension.cluster };
    }),
  );
}

/** Returns the text of a kubeconfig with this context as the current one. Replaces the entries of the same name. */
export function withContext(config: Config, { name, ca, server, credentials }: Context): string {
  const base64 = (pem: string): string => Buffer.from(pem).toString('base64');
  const namespace = config.content.contexts?.find((entry) => entry.name === name)?.context?.['namespace'];
  const bodies = {
    cluster: { server: server.url, 'tls-server-name': server.tlsName, 'certificate-authority-data': base64(ca) },
    user: { 'client-certificate-data': base64(credentials.cert), 'client-key-data': base64(credentials.key) },
    context: { cluster: name, user: name, namespace },
  };
  const extensions = [{ name: 'hlb', extension: { cluster: clusterId(ca) } }];
  // kubectl reads YAML 1.1, in which a name such as "no" needs quotes.
  const nodeOf = (value: unknown): unknown => parseDocument(stringify(value, { compat: 'yaml-1.1' })).contents;
  const document = config.document.clone();
  for (const kind of kinds) {
    const list = `${kind}s` as const;
    const entry = { name, [kind]: { ...bodies[kind], extensions } };
    const before = config.content[list] ?? [];
    const index = before.findIndex((other) => other.name === name);
    if (before.length === 0 || !isSeq(document.get(list))) document.set(list, nodeOf([...before, entry]));
    else document.setIn([list, index === -1 ? before.length : index], nodeOf(entry));
  }
  document.set('current-context', nodeOf(name));
  if (isMap(document.contents)) document.contents.flow = false;
  return document.toString({ lineWidth: 0, indentSeq: false });
}
