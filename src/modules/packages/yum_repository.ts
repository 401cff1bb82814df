import { posix } from 'node:path';
import { z } from 'zod';
import { file } from '../../host/ask.ts';
import type { FileQuery } from '../../host/observation.ts';
import { attributeParams, attributesOf, identityQueries } from '../lib/attributes.ts';
import { flagQueries, flagsParam, withFlags } from '../lib/file-flags.ts';
import { removePath } from '../contract/change.ts';
import { type Context, defineModule, type Plan, type Seen } from '../contract/define.ts';
import { type Edited, editableText, editQuery, type EditSpec, planEdit } from '../lib/edit-file.ts';
import { bool, choice, filledText, list, optional, path, required, text, withDefault } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';

const yumOnly = 'Written as given; dnf ignores it';

/** Options that are written to the file under their own names, see dnf.conf(5). */
const options = {
  async: optional(bool(), yumOnly),
  bandwidth: optional(text(), 'Bandwidth in bytes per second, for a `throttle` in percent'),
  baseurl: optional(list(text()), 'URLs of the directory that holds repodata'),
  cost: optional(text(), 'Cost compared with other repositories; 1000 when left out'),
  countme: optional(bool(), 'Let the repository count this host once a week, for statistics'),
  deltarpm_metadata_percentage: optional(text(), yumOnly),
  deltarpm_percentage: optional(text(), 'Size of a delta, in percent of its package, up to which it is used'),
  enabled: optional(bool(), 'Whether packages are installed from it'),
  enablegroups: optional(bool(), 'Whether its package groups are used'),
  exclude: optional(list(text()), 'Packages that are never installed from it', { aliases: ['excludepkgs'] }),
  failovermethod: optional(choice(['roundrobin', 'priority']), 'The order in which several URLs are tried'),
  gpgcakey: optional(text(), yumOnly),
  gpgcheck: optional(bool(), 'Verify the signatures of packages'),
  gpgkey: optional(list(text()), 'URLs of the keys that sign its packages'),
  http_caching: optional(choice(['all', 'packages', 'none']), yumOnly),
  include: optional(text(), 'Path or URL of another file to read at this place'),
  includepkgs: optional(list(text()), 'The only packages that are installed from it'),
  ip_resolve: optional(choice(['4', '6', 'IPv4', 'IPv6', 'whatever']), 'Version of IP to connect with'),
  keepalive: optional(bool(), yumOnly),
  keepcache: optional(choice(['0', '1']), yumOnly),
  metadata_expire: optional(text(), 'Seconds after which its metadata is fetched again'),
  metadata_expire_filter: optional(
    choice(['never', 'read-only:past', 'read-only:present', 'read-only:future']),
    yumOnly,
  ),
  metalink: optional(text(), 'URL of a metalink with its mirrors'),
  mirrorlist: optional(text(), 'URL of a list of its mirrors'),
  mirrorlist_expire: optional(text(), yumOnly),
  module_hotfixes: optional(bool(), 'Install its packages whichever module streams are enabled'),
  password: optional(text(), 'Password of `username`', { secret: true }),
  priority: optional(text(), 'From 1 to 99: a lower number goes first'),
  protect: optional(bool(), yumOnly),
  proxy: optional(text(), 'URL of a proxy; "_none_" for none'),
  proxy_password: optional(text(), 'Password of `proxy_username`', { secret: true }),
  proxy_username: optional(text(), 'User of the proxy'),
  repo_gpgcheck: optional(bool(), 'Verify the signature of its metadata'),
  retries: optional(text(), 'Attempts for each file; 0 for no limit'),
  s3_enabled: optional(bool(), 'Use a plugin for S3'),
  skip_if_unavailable: optional(bool(), 'Skip the repository if it cannot be reached'),
  ssl_check_cert_permissions: optional(bool(), yumOnly),
  sslcacert: optional(text(), 'Certificates to verify its server with', { aliases: ['ca_cert'] }),
  sslclientcert: optional(text(), "The client's certificate", { aliases: ['client_cert'] }),
  sslclientkey: optional(text(), "Key of the client's certificate", { aliases: ['client_key'] }),
  sslverify: optional(bool(), 'Verify the certificate of its server', { aliases: ['validate_certs'] }),
  throttle: optional(text(), 'Maximum bytes per second, or percent of `bandwidth`'),
  timeout: optional(text(), 'Seconds to wait for a connection'),
  ui_repoid_vars: optional(text(), yumOnly),
  username: optional(text(), 'User for basic authentication'),
};

const params = z
  .strictObject({
    name: required(filledText(), 'Id of the repository: the name of its section in the file'),
    description: optional(text(), 'Descriptive name; required with state "present"'),
    state: withDefault(choice(['absent', 'present']), 'present', 'Whether the file must have it'),
    file: optional(filledText(), 'Name of the file without .repo; the id when left out'),
    reposdir: withDefault(path(), '/etc/yum.repos.d', 'Directory of the file'),
    ...options,
    ...attributeParams,
    attributes: flagsParam,
  })
  .superRefine((p, context) => {
    if (p.state === 'absent') return;
    const issue = (message: string, field: string): void =>
      context.addIssue({ code: 'custom', message, path: [field] });
    if (p.description === undefined) issue('"description" is required with state "present"', 'description');
    if (p.baseurl === undefined && p.mirrorlist === undefined && p.metalink === undefined) {
      issue('One of "baseurl", "mirrorlist" and "metalink" is required with state "present"', 'baseurl');
    }
  });

type Params = z.output<typeof params>;

/** The options by name, in the order of the file. */
type Section = ReadonlyMap<string, string>;
type Sections = ReadonlyMap<string, Section>;

/** Parses a repository file as Python's configparser does: an indented line continues the previous value. */
function readSections(text: string): Sections {
  const sections = new Map<string, Map<string, string>>();
  let section: Map<string, string> | undefined;
  let option: string | undefined;
  for (const line of text.split('\n')) {
    const header = /^\[(.+)\]/.exec(line)?.[1];
    if (/^\s*([#;].*)?$/.test(line)) continue;
    if (header !== undefined) {
      section = sections.get(header) ?? new Map<string, string>();
      sections.set(header, section);
      option = undefined;
    } else if (/^\s/.test(line) && option !== undefined) {
      section?.set(option, `${section.get(option) ?? ''}\n${line.trim()}`);
    } else {
      const [, name = '', value = ''] = /^\s*([^=:]*?)\s*[=:]\s*(.*?)\s*$/.exec(line) ?? [];
      option = name.toLowerCase();
      if (option !== '') section?.set(option, value);
    }
  }
  return sections;
}

function writeSections(sections: Sections): string {
  return [...sections]
    .map(([name, section]) => {
      const lines = [...section].map(([option, value]) => `${option} = ${value.replaceAll('\n', '\n\t')}\n`);
      return `[${name}]\n${lines.join('')}\n`;
    })
    .join('');
}

const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number => (a < b ? -1 : 1);

/** Returns equal strings for equal repositories and options, regardless of their order. */
function canonical(sections: Sections): string {
  const sorted = [...sections].sort(byName).map(([name, section]) => [name, [...section].sort(byName)]);
  return JSON.stringify(sorted);
}

function optionText(name: string, value: Params[keyof Params]): string {
  if (typeof value === 'boolean') return value ? '1' : '0';
  if (Array.isArray(value)) return value.join(name === 'baseurl' || name === 'gpgkey' ? '\n' : ' ');
  return typeof value === 'string' ? value : '';
}

function sectionOf(p: Params): Section {
  const given = Object.entries(p).flatMap(([name, value]) =>
    name in options && value !== undefined ? [[name, optionText(name, value)] as const] : [],
  );
  return new Map([...given, ['name', p.description ?? ''] as const].sort(byName));
}

/** As in Ansible, comments are lost when a file is changed. */
function edit(p: Params, old: string): Edited {
  const before = readSections(old);
  const after = new Map([...before].filter(([name]) => name !== p.name));
  if (p.state === 'present') after.set(p.name, sectionOf(p));
  const isSame = canonical(before) === canonical(after);
  return isSame ? { text: old, msg: '' } : { text: writeSections(after), msg: 'changed' };
}

const fileOf = (p: Params): string => posix.join(p.reposdir, `${p.file ?? p.name}.repo`);
const directoryQuery = (p: Params): FileQuery => file(p.reposdir, { follow: true });

function specOf(p: Params): EditSpec {
  return { path: fileOf(p), attributes: attributesOf(p), backup: false, validate: undefined, create: true };
}

function planRepository(p: Params, seen: Seen, context: Context): Plan {
  const directory = seen(directoryQuery(p));
  if (!directory.exists || directory.type !== 'directory') {
    return refuse(`Repo directory '${p.reposdir}' does not exist.`, { help: 'Is this host one with dnf or yum?' });
  }
  const old = seen(editQuery(fileOf(p)));
  const isLast = old.exists && edit(p, editableText(old)).text === '';
  if (isLast && editableText(old) !== '') return plan([removePath(fileOf(p))]);
  const planned = planEdit(specOf(p), (written) => edit(p, written), seen, context);
  return withFlags(planned, fileOf(p), p.attributes, seen, context);
}

export default defineModule({
  name: 'yum_repository',
  aliases: ['ansible.builtin.yum_repository', 'ansible.legacy.yum_repository'],
  summary: 'Adds or removes a repository of dnf and yum',
  examples: [
    'yum_repository:\n  name: kubernetes\n  description: Kubernetes\n  baseurl: https://pkgs.k8s.io/core:/stable:/v1.34/rpm/\n  gpgcheck: true\n  gpgkey: https://pkgs.k8s.io/core:/stable:/v1.34/rpm/repodata/repomd.xml.key',
    'yum_repository:\n  name: kubernetes\n  state: absent',
  ],
  params,
  returns: z.object({
    repo: z.string().meta({ description: 'Id of the repository' }),
    state: z.string().meta({ description: 'Whether the file has it' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [
    directoryQuery(p),
    editQuery(fileOf(p)),
    ...identityQueries(p),
    ...flagQueries(fileOf(p), p.attributes),
  ],
  plan: (p, seen, _inputs, context) => planRepository(p, seen, context),
  result: (p) => ({ repo: p.name, state: p.state }),
  fuses: true,
});
