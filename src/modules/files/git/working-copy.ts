import type { Login } from '../../../core/url-secrets.ts';
import { command, file, silence } from '../../../host/ask.ts';
import type { CommandAnswer, CommandQuery, FileQuery, Observation } from '../../../host/observation.ts';
import { quote, quoteAll, quotePath } from '../../../host/quote.ts';
import type { Seen } from '../../contract/define.ts';

/** The working copy that a `git` task requests. */
export interface GitSpec {
  /** The URL, without `login`. */
  readonly repo: string;
  readonly login: Login | undefined;
  readonly dest: string;
  readonly version: string;
  readonly remote: string;
  readonly refspec: string | undefined;
  readonly force: boolean;
  readonly depth: number | undefined;
  readonly single_branch: boolean;
  readonly recursive: boolean;
  readonly track_submodules: boolean;
  readonly bare: boolean;
  readonly umask: string | undefined;
  readonly executable: string;
  /** The options of the ssh that git runs. */
  readonly ssh: readonly string[];
}

export function gitEnvironment(spec: GitSpec): Readonly<Record<string, string>> {
  const ssh = spec.ssh.length === 0 ? {} : { GIT_SSH_COMMAND: quoteAll(['ssh', ...spec.ssh]) };
  const login = spec.login && { HLB_GIT_USERNAME: spec.login.username, HLB_GIT_PASSWORD: spec.login.password };
  return { GIT_TERMINAL_PROMPT: '0', ...ssh, ...login };
}

/** Answers git from the environment: https://git-scm.com/docs/gitcredentials#_custom_helpers */
const credentialHelper = String.raw`!f() { [ "$1" != get ] || printf 'username=%s\npassword=%s\n' "$HLB_GIT_USERNAME" "$HLB_GIT_PASSWORD"; }; f`;

/** Returns git with the options for the login. The empty helper keeps those of the user from answering or storing it. */
function gitWords({ executable, login }: GitSpec): readonly [string, ...string[]] {
  const helpers = login === undefined ? [] : ['', credentialHelper];
  return [executable, ...helpers.flatMap((helper) => ['-c', `credential.${login?.origin}.helper=${helper}`])];
}

const isHash = (version: string): boolean => /^[0-9a-f]{40}$/.test(version);

function gitQuery(spec: GitSpec, words: readonly string[], answers: readonly CommandAnswer[]): CommandQuery {
  return command([...gitWords(spec), ...words], {
    env: gitEnvironment(spec),
    timeoutMs: 120_000,
    answers,
    expandsHome: true,
  });
}

const hashLine = '^[0-9a-f]{40,64}';
/**
 * git exits with 128 for every error. Only these messages mean that there is no working copy yet; others, such as
 * "dubious ownership", are errors.
 */
const nothingThere: readonly CommandAnswer[] = [
  {
    code: 128,
    says: "cannot change to|not a git repository|must be run in a work tree|ambiguous argument 'HEAD'|unknown revision",
  },
  { code: 127 },
];

const markQuery = (spec: GitSpec): FileQuery => file(`${spec.dest}/${spec.bare ? 'HEAD' : '.git'}`);
const inside = (spec: GitSpec, words: readonly string[], answers: readonly CommandAnswer[]): CommandQuery =>
  gitQuery(spec, ['-C', spec.dest, ...words], [...answers, ...nothingThere]);
const headQuery = (spec: GitSpec): CommandQuery =>
  inside(spec, ['rev-parse', 'HEAD'], [{ code: 0, lines: `${hashLine}$`, least: 1 }]);
const urlQuery = (spec: GitSpec): CommandQuery =>
  // git exits with 1 if the key is not set: https://git-scm.com/docs/git-config
  inside(
    spec,
    ['config', '--get', `remote.${spec.remote}.url`],
    [
      // A path may have blanks.
      { code: 0, lines: String.raw`^\S+$|[/:]` },
      { code: 1, says: silence },
    ],
  );
const changesQuery = (spec: GitSpec): CommandQuery =>
  inside(spec, ['status', '--porcelain', '--untracked-files=no'], [{ code: 0, lines: '^[ MTADRCUm?!]{2} ' }]);

function remoteQuery(spec: GitSpec): CommandQuery {
  const { version } = spec;
  const refs =
    version === 'HEAD' ? ['HEAD'] : [`refs/heads/${version}`, `refs/tags/${version}`, `refs/tags/${version}^{}`];
  return gitQuery(
    spec,
    ['ls-remote', spec.repo, ...refs],
    [{ code: 0, lines: String.raw`${hashLine}\s` }, { code: 128 }, { code: 127 }],
  );
}

export function gitQueries(spec: GitSpec, update: boolean): readonly Observation[] {
  const remote = update && !isHash(spec.version) ? [remoteQuery(spec)] : [];
  const tree = spec.bare ? [] : [changesQuery(spec)];
  return [markQuery(spec), headQuery(spec), urlQuery(spec), ...tree, ...remote];
}

/** The state of the working copy and of the remote. */
export interface GitState {
  readonly cloned: boolean;
  readonly before: string | undefined;
  readonly urlChanged: boolean;
  readonly modified: boolean;
  /**
   * The commit of the version in the remote; undefined if the remote was not asked, a string with the reason if it has
   * no such version.
   */
  readonly wanted:
    | { readonly hash: string; readonly kind: 'branch' | 'tag' | 'commit' | 'default' }
    | string
    | undefined;
}

export function gitState(spec: GitSpec, seen: Seen): GitState {
  const cloned = seen(markQuery(spec)).exists;
  const head = seen(headQuery(spec));
  const url = seen(urlQuery(spec)).stdout.trim();
  return {
    cloned,
    before: cloned && head.code === 0 ? head.stdout.trim() : undefined,
    urlChanged: cloned && url !== '' && url !== spec.repo,
    modified: cloned && !spec.bare && seen(changesQuery(spec)).stdout.trim() !== '',
    wanted: wantedOf(spec, seen),
  };
}

function wantedOf(spec: GitSpec, seen: Seen): GitState['wanted'] {
  const { version } = spec;
  if (isHash(version)) return { hash: version, kind: 'commit' };
  const answer = seen.maybe(remoteQuery(spec));
  if (answer === undefined) return undefined;
  if (answer.code === 127) return 'git is not installed on this host';
  if (answer.code !== 0) return `Cannot read ${spec.repo}: ${answer.stderr.trim()}`;
  const refs = new Map(answer.stdout.split('\n').map((line) => [line.split('\t')[1] ?? '', line.split('\t')[0] ?? '']));
  const branch = refs.get(`refs/heads/${version}`);
  if (branch !== undefined) return { hash: branch, kind: 'branch' };
  const tag = refs.get(`refs/tags/${version}^{}`) ?? refs.get(`refs/tags/${version}`);
  if (tag !== undefined) return { hash: tag, kind: 'tag' };
  const head = refs.get('HEAD');
  if (version === 'HEAD' && head !== undefined) return { hash: head, kind: 'default' };
  if (/^[0-9a-f]{7,39}$/.test(version) || spec.refspec !== undefined) return { hash: version, kind: 'commit' };
  return `${spec.repo} has neither a branch nor a tag "${version}"`;
}

type Kind = Exclude<Exclude<GitState['wanted'], string | undefined>['kind'], never>;

/** Clones the repository and prints the commit. */
export function cloneScript(spec: GitSpec, kind: Kind): string {
  const named = kind === 'branch' || kind === 'tag' ? ['--branch', spec.version] : [];
  const words = [
    'clone',
    ...(spec.bare ? ['--bare'] : ['--origin', spec.remote]),
    ...(spec.depth === undefined || kind === 'commit' ? [] : ['--depth', String(spec.depth)]),
    ...(spec.single_branch ? ['--single-branch'] : []),
    ...named,
    spec.repo,
  ];
  return `${prelude(spec)}
mkdir -p -- "$(dirname -- ${quotePath(spec.dest)})" || exit
${git(spec, words)} ${quotePath(spec.dest)} || exit
cd -- ${quotePath(spec.dest)} || exit
${kind === 'commit' ? `${fetch(spec)} || exit\n` : ''}${checkout(spec, kind)}`;
}

/** Updates a working copy to the version and prints the commit. */
export function updateScript(spec: GitSpec, kind: Kind, state: GitState): string {
  const lines = [
    prelude(spec),
    `cd -- ${quotePath(spec.dest)} || exit`,
    ...(state.urlChanged ? [`${git(spec, ['remote', 'set-url', spec.remote, spec.repo])} || exit`] : []),
    ...(state.modified && spec.force ? [`${git(spec, ['reset', '--hard', 'HEAD'])} || exit`] : []),
    `${fetch(spec)} || exit`,
    checkout(spec, kind),
  ];
  return lines.join('\n');
}

function prelude(spec: GitSpec): string {
  return spec.umask === undefined ? ':' : `umask ${quote(spec.umask)}`;
}

function git(spec: GitSpec, words: readonly string[]): string {
  return quoteAll([...gitWords(spec), ...words]);
}

function fetch(spec: GitSpec): string {
  const depth = spec.depth === undefined ? [] : ['--depth', String(spec.depth)];
  const heads = spec.bare ? ['+refs/heads/*:refs/heads/*'] : [`+refs/heads/*:refs/remotes/${spec.remote}/*`];
  const own = spec.refspec === undefined ? [] : [spec.refspec];
  const commit = isHash(spec.version) && spec.depth !== undefined ? [spec.version] : [];
  return git(spec, [
    'fetch',
    '--tags',
    '--force',
    ...depth,
    spec.remote === '' || spec.bare ? spec.repo : spec.remote,
    ...heads,
    ...own,
    ...commit,
  ]);
}

function checkout(spec: GitSpec, kind: Kind): string {
  const head = git(spec, ['rev-parse', 'HEAD']);
  if (spec.bare) return head;
  const remote = (name: string): string => `${spec.remote}/${name}`;
  const steps =
    kind === 'branch'
      ? [
          // A clone of one branch or tag cannot track another one.
          `{ ${git(spec, ['checkout', '--force', spec.version])} || ${git(spec, ['checkout', '--force', '-b', spec.version, '--no-track', remote(spec.version)])}; }`,
          git(spec, ['reset', '--hard', remote(spec.version)]),
        ]
      : kind === 'default'
        ? [
            `{ ${git(spec, ['remote', 'set-head', spec.remote, '--auto'])} >/dev/null 2>&1 || :; }`,
            git(spec, ['reset', '--hard', remote('HEAD')]),
          ]
        : [git(spec, ['checkout', '--force', '--detach', spec.version])];
  const modules = spec.recursive
    ? [git(spec, ['submodule', 'update', '--init', '--recursive', ...(spec.track_submodules ? ['--remote'] : [])])]
    : [];
  return `${[...steps, ...modules].map((step) => `${step} >/dev/null || exit`).join('\n')}\n${head}`;
}
