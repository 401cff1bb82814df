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
  /** If the server is one control plane: the server of each by its name. They get contexts with the same user. */
  readonly controlPlanes: ReadonlyMap<string, Server>;
}

export const contextOfHost = (context: string, host: string): string => `${context}-${host}`;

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

/**
 * Marks the entries that hlb wrote, with the cluster that they belong to. Those of a single control plane also have the name of
 * their main context. kubectl keeps extensions.
 */
const Mark = z.object({ cluster: z.string(), context: z.string().optional() });
const markOf = (body: z.output<typeof Body> | null | undefined) =>
  Mark.safeParse(body?.extensions?.find(({ name }) => name === 'hlb')?.extension).data;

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

export interface Entry {
  readonly name: string;
  /** The id of a cluster, if hlb wrote the entry. */
  readonly writtenFor: string | undefined;
  /** The name of the main context with which it is replaced. */
  readonly partOf: string;
}

export function entriesOf({ content }: Config): readonly Entry[] {
  return kinds.flatMap((kind) =>
    (content[`${kind}s`] ?? []).map((entry) => {
      const mark = markOf(entry[kind]);
      return { name: entry.name, writtenFor: mark?.cluster, partOf: mark?.context ?? entry.name };
    }),
  );
}

function newEntries(config: Config, { name, ca, server, credentials, controlPlanes }: Context) {
  const base64 = (pem: string): string => Buffer.from(pem).toString('base64');
  const namespaceOf = (context: string): unknown =>
    config.content.contexts?.find((entry) => entry.name === context)?.context?.['namespace'];
  const marked = (entry: string) => ({
    extensions: [{ name: 'hlb', extension: { cluster: clusterId(ca), context: entry === name ? undefined : name } }],
  });
  const servers = [
    [name, server] as const,
    ...[...controlPlanes].map(([host, own]) => [contextOfHost(name, host), own] as const),
  ];
  const user = { 'client-certificate-data': base64(credentials.cert), 'client-key-data': base64(credentials.key) };
  return {
    cluster: servers.map(([entry, { url, tlsName }]) => ({
      name: entry,
      cluster: { server: url, 'tls-server-name': tlsName, 'certificate-authority-data': base64(ca), ...marked(entry) },
    })),
    user: [{ name, user: { ...user, ...marked(name) } }],
    context: servers.map(([entry]) => ({
      name: entry,
      context: { cluster: entry, user: name, namespace: namespaceOf(entry) ?? namespaceOf(name), ...marked(entry) },
    })),
  };
}

/**
 * Returns the text of a kubeconfig with this context as the current one. Replaces the entries of the same names, and removes
 * those of its former control planes.
 */
export function withContext(config: Config, context: Context): string {
  // kubectl reads YAML 1.1, in which a name such as "no" needs quotes.
  const nodeOf = (value: unknown): unknown => parseDocument(stringify(value, { compat: 'yaml-1.1' })).contents;
  const document = config.document.clone();
  const entries = newEntries(config, context);
  for (const kind of kinds) {
    const list = `${kind}s` as const;
    const before = config.content[list] ?? [];
    if (before.length === 0 || !isSeq(document.get(list))) document.set(list, nodeOf(before));
    for (const entry of entries[kind]) {
      const index = before.findIndex((other) => other.name === entry.name);
      if (index === -1) document.addIn([list], nodeOf(entry));
      else document.setIn([list, index], nodeOf(entry));
    }
    const isFormer = (entry: (typeof before)[number]): boolean =>
      markOf(entry[kind])?.context === context.name &&
      entry.name.startsWith(contextOfHost(context.name, '')) &&
      !entries[kind].some(({ name }) => name === entry.name);
    for (const [index, entry] of [...before.entries()].toReversed())
      if (isFormer(entry)) document.deleteIn([list, index]);
    const written = document.get(list);
    if (before.length === 0 && isSeq(written)) written.flow = false;
  }
  document.set('current-context', nodeOf(context.name));
  if (isMap(document.contents)) document.contents.flow = false;
  return document.toString({ lineWidth: 0, indentSeq: false });
}
