import { z } from 'zod';
import { withoutLogin } from '../../../core/address.ts';
import { err, ok, type Result } from '../../../core/result.ts';
import { splitLogin } from '../../../core/url-secrets.ts';
import { quoteAll } from '../../../host/quote.ts';
import { defineModule, type Seen } from '../../../modules/contract/define.ts';
import {
  bool,
  choice,
  depends,
  filledText,
  optional,
  required,
  text,
  withDefault,
} from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { helmComplaint, helmFields, helmRepositories, helmReturns } from '../helm.ts';
import { helmAccessParams, helmAlone, scriptQuery, scriptRun } from '../kube-access.ts';
import { parseJson } from '../kube-objects.ts';

const params = z
  .strictObject({
    repo_name: required(filledText(), 'Name of the repository', { aliases: ['name'] }),
    repo_url: optional(filledText(), 'URL of the repository', { aliases: ['url'] }),
    repo_state: withDefault(choice(['present', 'absent']), 'present', 'Whether helm lists it', { aliases: ['state'] }),
    repo_username: optional(text(), 'User of the repository', { aliases: ['username'] }),
    repo_password: optional(text(), 'Password of that user', { aliases: ['password'], secret: true }),
    pass_credentials: withDefault(bool(), false, 'Send the credentials to all domains that the repository names'),
    force_update: withDefault(bool(), false, 'Add the repository again in every run, also with another URL', {
      aliases: ['force'],
    }),
    insecure_skip_tls_verify: withDefault(bool(), false, 'Do not verify the certificate of the repository', {
      aliases: ['skip_tls_certs_check'],
    }),
    ...helmAccessParams,
  })
  .refine((p) => p.repo_state === 'absent' || p.repo_url !== undefined, {
    error: 'A repository that is present needs "repo_url"',
    path: ['repo_url'],
    params: depends('repo_state'),
  })
  .refine((p) => (p.repo_username === undefined) === (p.repo_password === undefined), {
    error: '"repo_username" and "repo_password" need each other',
    path: ['repo_username'],
  });
type Params = z.output<typeof params>;

const Repositories = z.array(z.object({ name: z.string(), url: z.string() }));
const listQuery = (p: Params) => scriptQuery(helmAlone(p), 'helm repo list --output=json', { about: helmRepositories });
const trimmed = (url: string): string => url.replace(/\/+$/, '');

/** Takes a login out of the URL, so that its password reaches helm like `repo_password`, which wins. */
function sourceOf({ repo_url: given = '', repo_username: username, repo_password: password }: Params) {
  const login = splitLogin(given);
  if (!login?.password) return { url: trimmed(given), username, password };
  return { url: trimmed(login.url), username: username ?? login.username, password: password ?? login.password };
}

/** Returns the arguments of helm; none if the list is as wanted. */
function wordsOf(p: Params, seen: Seen): Result<readonly string[], string> {
  const fact = seen(listQuery(p));
  const all = fact.code === 0 ? parseJson(fact.stdout, Repositories) : undefined;
  if (all === undefined) return err(`helm did not list its repositories: ${helmComplaint(fact)}`);
  const found = all.find((one) => one.name === p.repo_name);
  if (p.repo_state === 'absent') return ok(found === undefined ? [] : ['repo', 'remove', p.repo_name]);
  const { url, username } = sourceOf(p);
  if (found !== undefined && !p.force_update)
    return withoutLogin(trimmed(found.url)) === withoutLogin(url)
      ? ok([])
      : err(`The repository "${p.repo_name}" has the URL ${found.url}. Set "force_update: true" to replace it`);
  return ok([
    'repo',
    'add',
    p.repo_name,
    url,
    ...(username === undefined ? [] : [`--username=${username}`, '--password-stdin']),
    ...(p.pass_credentials ? ['--pass-credentials'] : []),
    ...(p.force_update ? ['--force-update'] : []),
    ...(p.insecure_skip_tls_verify ? ['--insecure-skip-tls-verify'] : []),
  ]);
}

/** kubernetes.core.helm_repository. It accepts the parameters for a cluster, as that does, and asks none. */
export default defineModule({
  name: 'helm_repository',
  aliases: ['kubernetes.core.helm_repository', 'community.kubernetes.helm_repository'],
  actionGroup: 'helm',
  summary: 'Adds a repository of charts to the helm of the host, or removes it',
  examples: ['helm_repository:\n  name: jetstack\n  repo_url: https://charts.jetstack.io'],
  downloads: true,
  params,
  returns: z.object({
    repo_name: z.string().meta({ description: 'Name of the repository' }),
    repo_url: z.string().nullable().meta({ description: 'URL of the repository' }),
    ...helmReturns,
  }),
  exposes: (p) => ({ urls: [sourceOf(p).url], instead: 'Use "repo_username" and "repo_password"' }),
  convergence: (p) => (p.force_update && p.repo_state === 'present' ? 'always' : 'converges'),
  observe: (p) => [listQuery(p)],
  plan: (p, seen) => {
    const words = wordsOf(p, seen);
    if (!words.ok) return refuse(words.error);
    if (words.value.length === 0) return plan([], { why: 'helm lists the repositories as wanted' });
    const { password } = sourceOf(p);
    return plan([
      scriptRun(helmAlone(p), `helm ${quoteAll(words.value)}`, {
        summary: `helm ${words.value.slice(0, 3).join(' ')}`,
        touches: [helmRepositories],
        timeoutMs: 300_000,
        ...(password === undefined ? {} : { stdin: password }),
      }),
    ]);
  },
  result: (p, _seen, planned, done) => ({
    repo_name: p.repo_name,
    repo_url: p.repo_url ?? null,
    ...helmFields(planned, done),
  }),
});
