import { createHash, hash } from 'node:crypto';
import { createReadStream, readFileSync, type Stats, statSync } from 'node:fs';
import { lstat, open, readdir, readFile, readlink, stat } from 'node:fs/promises';
import { basename, join, relative } from 'node:path';
import { bytesOf, textOf as textOfBytes } from '../../core/bytes.ts';
import { createMemo, getOrAdd } from '../../core/memo.ts';
import { err, ok, type Result, tried, unreachable } from '../../core/result.ts';
import type { Source } from '../../core/source.ts';
import { unixScript } from '../../core/text-file.ts';
import type { Answer, Environment, ExprError, FreeNames, Template } from '../../language/expr/api.ts';
import { compileTemplate } from '../../language/expr/compile.ts';
import { evaluateTemplate } from '../../language/expr/evaluate.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import type { Content } from '../../host/change.ts';
import { contentOf } from '../../host/content.ts';
import type {
  FileInput,
  Need,
  NeedTable,
  Origin,
  TemplateInput,
  TemplateOptions,
  TreeInput,
  VarsFolder,
  VarsInput,
} from '../../modules/contract/need.ts';
import { keyOfNeed } from '../../modules/contract/need.ts';
import { leftOutBy } from '../../modules/contract/tree-filter.ts';
import { shared } from '../../language/vars/shared.ts';
import { isVaultFile } from '../../language/vars/vault.ts';
import type { RunOptions } from '../options.ts';
import { decrypted } from './age.ts';
import { type Answers, settle } from './ask.ts';
import { createOpener, type Opener } from './opener.ts';
import { type Owned, originReader } from './origin.ts';
import { filesInTar } from './tar.ts';
import { withTemplateNames } from './template-names.ts';
import { createVarsReader, type VarsReader } from './vars-file.ts';
import { readVarsFolder } from './vars-folder.ts';

/** The maximum size in bytes of a file that is sent inside the change. Larger files are uploaded separately. */
const inlineLimit = 64 * 1024;

export type InputError =
  | { readonly kind: 'missing'; readonly message: string }
  | { readonly kind: 'template'; readonly error: ExprError };

/** What tasks have read since the last call of `forget`, so that only the first host asks the file system. */
interface RecentReads {
  /** The files and folders that were found, by path. */
  readonly found: Map<string, FoundFile>;
  /** The path that each search has found, by the paths that it tried. */
  readonly chosen: Map<string, string>;
  /** The inputs that are the same for all hosts, by path and need. */
  readonly resolved: Map<string, Promise<Input>>;
  /** The answers to lookups of files, by task and request. */
  readonly answers: Map<object, Map<string, Promise<Answer>>>;
}

/** What the hosts of a run share of the controller's files. Each is parsed once unless it changes. */
export interface InputCache {
  readonly recent: RecentReads;
  /** Must be called whenever the files may have changed and the next task must see that. */
  readonly forget: () => void;
  readonly files: Map<string, Promise<FileInput>>;
  readonly templates: Map<string, CompiledFile>;
  readonly readVars: VarsReader;
  readonly open: Opener;
  /** Reads the accounts of the controller once, when it is first called. */
  readonly originOf: (info: Owned) => Origin;
}

type Input = Result<NeedTable[Need['kind']], InputError>;

interface FoundFile {
  readonly info: Stats;
  text?: Result<string, string>;
}

interface CompiledFile {
  readonly text: string;
  readonly options: string;
  readonly result: Result<Template, ExprError>;
}

export function createInputCache(options: Pick<RunOptions, 'readFile' | 'decrypt' | 'onSecret'>): InputCache {
  const recent = { found: new Map(), chosen: new Map(), resolved: new Map(), answers: new Map() } satisfies RecentReads;
  return {
    recent,
    forget: () => {
      for (const map of Object.values(recent)) map.clear();
    },
    files: new Map(),
    templates: new Map(),
    readVars: createVarsReader(options),
    open: createOpener(options),
    originOf: originReader(),
  };
}

/** Finds a file once for all hosts of a group. Returns undefined if it does not exist; the next call then tries again. */
function find({ recent: { found } }: InputCache, path: string): FoundFile | undefined {
  const before = found.get(path);
  if (before !== undefined) return before;
  const info = statSync(path, { throwIfNoEntry: false });
  if (info === undefined) return undefined;
  const file = { info };
  found.set(path, file);
  return file;
}

function infoOf(cache: InputCache, path: string): Stats {
  return find(cache, path)?.info ?? statSync(path);
}

function textOf(cache: InputCache, path: string): Result<string, string> {
  const file = find(cache, path);
  const text = file?.text ?? cache.open(path, readFileSync(path), 'text');
  if (file !== undefined) file.text = text;
  return text;
}

export interface InputSetting {
  readonly cache: InputCache;
  /** See `Context.unread`. */
  readonly unread?: boolean;
  readonly env: Environment;
  readonly answers: Answers;
  readonly search: (kind: 'files' | 'templates' | 'vars', name: string) => readonly string[];
}

/** Reads or renders an input that a module needs from the controller. */
export async function resolveNeed(need: Need, setting: InputSetting): Promise<Input> {
  if (need.kind !== 'template') return resolveFile(need, setting);
  const tried = setting.search('templates', need.src);
  const path = firstExisting(setting.cache, tried);
  return path === undefined ? notFound(need, tried) : renderTemplate(need.src, path, need.options, setting);
}

const notFound = ({ src }: Need, tried: readonly string[]): Input =>
  err({
    kind: 'missing',
    message: `Cannot find "${src}" on the controller; looked at ${tried.map((one) => `"${one}"`).join(', ')}`,
  });

/** Reads an input that needs no variables. */
export async function resolveFile(
  need: Exclude<Need, { kind: 'template' }>,
  setting: Pick<InputSetting, 'cache' | 'search' | 'unread'>,
): Promise<Input> {
  const kind = need.kind === 'vars' ? 'vars' : 'files';
  const tried = setting.search(kind, need.src);
  const path = firstExisting(setting.cache, tried);
  if (path === undefined && need.kind === 'tree' && need.mayBeAbsent === true) {
    const origin = setting.cache.originOf({ mtimeMs: 0, uid: 0, gid: 0 });
    return ok({ path: need.src, mode: 0, origin, isDirectory: true, directories: [], files: [], links: [] });
  }
  if (path === undefined) return notFound(need, tried);
  const { cache } = setting;
  const checksums = setting.unread !== true || 'checksums' in need;
  const key = `${path}\0${keyOfNeed(need)}\0${checksums}`;
  return getOrAdd(cache.recent.resolved, key, () => readInput(need, path, cache, checksums));
}

async function readInput(
  need: Exclude<Need, { kind: 'template' }>,
  path: string,
  cache: InputCache,
  checksums: boolean,
): Promise<Input> {
  switch (need.kind) {
    case 'file': {
      const file = await cachedFile(cache, path, checksums);
      const script = need.isScript === true ? await bytesIf(file, isFromWindows) : undefined;
      if (script !== undefined && !isVaultFile(script)) return ok(inlineFile(path, file.mode, script));
      if (need.inMemory !== true) return opened(file, need.decrypt !== false, cache);
      const text = textOf(cache, path);
      if (!text.ok) return err({ kind: 'missing', message: text.error });
      return ok({ ...file, ...inlineFile(path, file.mode, bytesOf(text.value)) });
    }
    case 'tree':
      if (need.identity !== undefined) return decryptedTree(path, need.identity, cache);
      return openedTree(await readTree(cache, path, need, checksums), need.decrypt !== false, cache);
    case 'vars':
      return readVarsInput(path, need.folder, cache);
    default:
      return unreachable(need);
  }
}

/** The file with the keys may be a vault. */
async function decryptedTree(path: string, identity: string, cache: InputCache): Promise<Input> {
  const keys = exists(cache, identity) ? textOf(cache, identity) : err('there is no such key file');
  const plain = keys.ok ? await decrypted(await readFile(path), keys.value) : keys;
  const read = plain.ok ? await filesInTar(plain.value) : plain;
  if (!read.ok) return err({ kind: 'missing', message: `Cannot open "${path}" with "${identity}": ${read.error}` });
  const origin = cache.originOf(infoOf(cache, path));
  const files = read.value.map(({ name, mode, bytes }) => ({
    path,
    relative: name,
    mode,
    origin,
    content: contentOf(bytes),
  }));
  return ok({ path, mode: 0o700, origin, isDirectory: true, directories: [], files, links: [] });
}

/** Searches once for all hosts of a group. Synchronous, since an asynchronous call costs more than the check. */
function firstExisting(cache: InputCache, paths: readonly string[]): string | undefined {
  const key = paths.join('\0');
  const path = cache.recent.chosen.get(key) ?? paths.find((one) => exists(cache, one));
  if (path !== undefined) cache.recent.chosen.set(key, path);
  return path;
}

/** Like `existsSync`, returns false if a part of the path is not a folder or cannot be read. */
function exists(cache: InputCache, path: string): boolean {
  return tried(() => find(cache, path) !== undefined) ?? false;
}

function inlineFile(path: string, mode: number, bytes: Uint8Array): TemplateInput {
  return { path, mode, content: contentOf(bytes), sha1: hash('sha1', bytes), md5: hash('md5', bytes) };
}

/** Reads a large file piece by piece, since an image may be larger than the memory. */
async function streamedFile(path: string, mode: number, checksums: boolean): Promise<FileInput> {
  const [sha256, sha1, md5] = [createHash('sha256'), ...(checksums ? [createHash('sha1'), createHash('md5')] : [])];
  const stream = createReadStream(path, { highWaterMark: 1024 * 1024 });
  for await (const piece of stream) for (const one of [sha256, sha1, md5]) one?.update(piece);
  const content: Content = { kind: 'handle', sha256: sha256.digest('hex'), size: stream.bytesRead, localPath: path };
  return { path, mode, content, sha1: sha1?.digest('hex'), md5: md5?.digest('hex') };
}

async function cachedFile(cache: InputCache, path: string, checksums: boolean): Promise<FileInput> {
  const info = infoOf(cache, path);
  const key = `${path}\0${info.ctimeMs}\0${info.size}\0${checksums || info.size <= inlineLimit}`;
  return getOrAdd(cache.files, key, async () => {
    const mode = info.mode & 0o7777;
    if (info.size > inlineLimit) return streamedFile(path, mode, checksums);
    // All hosts wait for this, and an asynchronous read takes four turns of a busy event loop.
    return inlineFile(path, mode, info.isFile() ? readFileSync(path) : await readFile(path));
  });
}

/** Decrypts a file that is completely encrypted with Ansible Vault. Returns other files unchanged. */
async function opened(file: FileInput, decrypts: boolean, cache: InputCache): Promise<Result<FileInput, InputError>> {
  const vault = decrypts ? await bytesIf(file, isVaultFile) : undefined;
  if (vault === undefined) return ok(file);
  const plain = cache.open(file.path, vault, 'bytes');
  if (!plain.ok) return err({ kind: 'missing', message: plain.error });
  return ok({ ...file, ...inlineFile(file.path, file.mode, bytesOf(plain.value)) });
}

const isFromWindows = (head: Uint8Array): boolean => unixScript(textOfBytes(head)) !== textOfBytes(head);

/** Returns the bytes of a file whose beginning passes a test. Reads a large file completely only then. */
async function bytesIf(
  { content, path }: FileInput,
  passes: (head: Uint8Array) => boolean,
): Promise<Uint8Array | undefined> {
  if (content.kind === 'bytes') return passes(content.bytes) ? content.bytes : undefined;
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(1024), { position: 0 });
    return passes(buffer.subarray(0, bytesRead)) ? await readFile(path) : undefined;
  } finally {
    await file.close();
  }
}

async function openedTree(
  tree: TreeInput,
  decrypts: boolean,
  cache: InputCache,
): Promise<Result<TreeInput, InputError>> {
  const files: TreeInput['files'][number][] = [];
  for (const file of tree.files) {
    const plain = await opened(file, decrypts, cache);
    if (!plain.ok) return plain;
    files.push({ ...file, ...plain.value });
  }
  return ok({ ...tree, files });
}

async function readTree(
  cache: InputCache,
  path: string,
  { followLinks, leaveOut, withBytes }: Need & { readonly kind: 'tree' },
  checksums: boolean,
): Promise<TreeInput> {
  const info = infoOf(cache, path);
  const { originOf } = cache;
  const top = { path, mode: info.mode & 0o7777, origin: originOf(info) };
  const read = async (full: string, mode: number): Promise<FileInput> =>
    withBytes === true || withBytes === relative(path, full)
      ? inlineFile(full, mode & 0o7777, readFileSync(full))
      : cachedFile(cache, full, checksums);
  if (!info.isDirectory()) {
    const file = { ...(await read(path, info.mode)), relative: basename(path), origin: top.origin };
    return { ...top, isDirectory: false, directories: [], files: [file], links: [] };
  }
  const isLeftOut = leaveOut === undefined ? () => false : leftOutBy(leaveOut);
  const directories: TreeInput['directories'][number][] = [];
  const files: TreeInput['files'][number][] = [];
  const links: TreeInput['links'][number][] = [];
  const visit = async (folder: string): Promise<void> => {
    for (const name of (await readdir(folder)).sort()) {
      const full = join(folder, name);
      const below = relative(path, full);
      const found = followLinks !== false ? await stat(full) : await lstat(full);
      if (isLeftOut(below, found.isDirectory())) continue;
      const origin = originOf(found);
      if (found.isSymbolicLink()) links.push({ relative: below, target: await readlink(full), origin });
      else if (found.isDirectory()) {
        directories.push({ path: below, mode: found.mode & 0o7777, origin });
        await visit(full);
      } else if (found.isFile()) files.push({ ...(await read(full, found.mode)), relative: below, origin });
    }
  };
  await visit(path);
  return { ...top, isDirectory: true, directories, files, links };
}

/** Compiles the text of a template file. Caches the result until the text or the options change. */
function compiledTemplate(
  cache: InputCache,
  path: string,
  read: Result<string, string>,
  options: TemplateOptions,
): Result<Template, ExprError> {
  const source: Source = { path, text: read.ok ? read.value : '' };
  if (!read.ok) return err({ reason: 'lookup', message: read.error, at: { source, start: 0, end: 0 } });
  const key = JSON.stringify(options);
  const before = cache.templates.get(path);
  if (before !== undefined && before.text === source.text && before.options === key) return before.result;
  const compiled = compileTemplate(source.text, (from, to) => ({ source, start: from, end: to }), {
    trimBlocks: options.trimBlocks,
    lstripBlocks: options.lstripBlocks,
    keepTrailingNewline: true,
    newline: options.newlineSequence,
    ...(options.delimiters === undefined ? {} : { delimiters: options.delimiters }),
    // In a template file, escapes in strings are still unread. In a YAML string, the YAML parser has read them.
    escapes: true,
  });
  const first = compiled.ok ? undefined : compiled.diagnostics[0];
  const result: Result<Template, ExprError> = compiled.ok
    ? ok(compiled.value)
    : err({
        reason: 'syntax',
        message: first?.message ?? 'Cannot parse the template',
        at: first?.at ?? { source, start: 0, end: 0 },
      });
  cache.templates.set(path, { text: source.text, options: key, result });
  return result;
}

const defaultOptions: TemplateOptions = { trimBlocks: true, lstripBlocks: false, newlineSequence: '\n' };

/** Reads a template file now and compiles it; undefined if there is no such file, or a directory in its place. */
export function compiledIfReadable(
  cache: InputCache,
  path: string,
  options: TemplateOptions,
): Result<Template, ExprError> | undefined {
  return tried(() => compiledTemplate(cache, path, cache.open(path, readFileSync(path), 'text'), options));
}

/** Returns the names that a template file reads; undefined if it is missing or does not compile. */
export function templateFileNames(cache: InputCache, paths: readonly string[]): FreeNames | undefined {
  for (const path of paths) {
    const compiled = compiledIfReadable(cache, path, defaultOptions);
    if (compiled !== undefined) return compiled.ok ? compiled.value.names : undefined;
  }
  return undefined;
}

const render = shared((template: Template, env) => evaluateTemplate(template, env, { native: false }));

const lastRendered = createMemo<TemplateInput>();

async function renderTemplate(
  src: string,
  path: string,
  options: TemplateOptions,
  setting: InputSetting,
): Promise<Result<TemplateInput, InputError>> {
  const compiled = compiledTemplate(setting.cache, path, textOf(setting.cache, path), options);
  if (!compiled.ok) return err({ kind: 'template', error: compiled.error });
  const env = withTemplateNames(setting.env, src, path);
  const outcome = await settle(() => render(compiled.value, env), setting.answers);
  if (outcome.kind === 'failed') return err({ kind: 'template', error: outcome.error });
  const mode = infoOf(setting.cache, path).mode & 0o7777;
  return ok(
    lastRendered(compiled.value, [outcome, mode], () => inlineFile(path, mode, bytesOf(toText(outcome.value)))),
  );
}

async function readVarsInput(
  path: string,
  folder: VarsFolder | undefined,
  { readVars }: InputCache,
): Promise<Result<VarsInput, InputError>> {
  if (folder !== undefined) {
    const all = await readVarsFolder(path, folder, readVars);
    return all.ok ? all : err({ kind: 'missing', message: all.error });
  }
  const read = readVars(path);
  return read.ok ? ok({ path, vars: read.value }) : err({ kind: 'missing', message: read.error });
}
