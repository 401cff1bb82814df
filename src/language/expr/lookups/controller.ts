import type { Request } from '../api.ts';
import { defineLookup } from '../define.ts';
import { splitLines, strip } from '../methods/string-parts.ts';
import { asOption, asText } from '../runtime/coerce.ts';
import { known } from '../runtime/force.ts';
import { optional } from '../runtime/signature.ts';
import { toText } from '../runtime/text.ts';
import { type Dict, isDict, isList, isPending, PENDING, type Pending, type Val } from '../runtime/value.ts';
import { answers, missing, textOf } from './answers.ts';
import { firstFound } from './first-found.ts';
import { passwordOf } from './password.ts';
import { linesAt } from './url.ts';

/** Lookups that depend on files, environment or commands of the controller. */
export const controllerLookups = [
  defineLookup({
    name: 'env',
    terms: 'names',
    summary: 'Gives environment variables of the controller; those not set give the default',
    params: [optional('default', '')],
    asksController: true,
    run: (terms, options, rt) =>
      answers(terms, (term) => {
        const answer = rt.ask({ kind: 'env', name: asText(term, 'The name of an environment variable') });
        if (answer.kind === 'pending') return PENDING;
        return answer.kind === 'text' ? answer.text : (options.get('default') ?? '');
      }),
  }),
  defineLookup({
    name: 'file',
    terms: 'paths',
    summary: 'Gives the text of files of the controller, white space at the end dropped',
    params: [optional('lstrip', false), optional('rstrip', true)],
    asksController: true,
    run: (terms, options, rt) =>
      answers(terms, (term) => {
        const text = textOf({ kind: 'file', path: asText(term, 'The path of a file'), search: 'files' }, rt);
        const right = asOption(options.get('rstrip') ?? true) ? strip(text, undefined, 'end') : text;
        return asOption(options.get('lstrip') ?? false) ? strip(right, undefined, 'start') : right;
      }),
  }),
  defineLookup({
    name: 'unvault',
    terms: 'paths',
    summary: 'Gives the text of files of the controller, encrypted or not, with all white space',
    asksController: true,
    run: (terms, _, rt) =>
      answers(terms, (term) => textOf({ kind: 'file', path: asText(term, 'The path of a file'), search: 'files' }, rt)),
  }),
  defineLookup({
    name: 'template',
    terms: 'paths',
    summary: 'Gives what template files make, with further variables if given',
    params: [
      optional('template_vars', new Map()),
      ...['variable_start_string', 'variable_end_string', 'comment_start_string', 'comment_end_string'].map((name) =>
        optional(name),
      ),
      optional('trim_blocks', true),
      // Options that Ansible 2.19 still accepts but ignores.
      optional('convert_data', true),
      optional('jinja2_native', true),
    ],
    asksController: true,
    run: (terms, options, rt) =>
      answers(terms, (term) => {
        const path = asText(term, 'The path of a template');
        const answer = rt.ask({ kind: 'template', path, ...readingOf(options) });
        if (answer.kind === 'pending') return PENDING;
        if (answer.kind !== 'template') return missing(answer, path);
        const vars = known(options.get('template_vars') ?? null);
        const further = new Map<string, Val>(answer.names);
        if (rt.env.resolve('ansible_managed') !== undefined) further.delete('ansible_managed');
        if (isDict(vars)) for (const [name, value] of vars) further.set(toText(name), value);
        return rt.render(answer.template, further);
      }),
  }),
  defineLookup({
    name: 'pipe',
    terms: 'commands',
    summary: 'Gives what commands print on the controller, white space at the end dropped',
    asksController: true,
    run: (terms, _, rt) =>
      answers(terms, (term) => {
        return strip(textOf({ kind: 'pipe', command: asText(term, 'The command') }, rt), undefined, 'end');
      }),
  }),
  defineLookup({
    name: 'lines',
    terms: 'commands',
    summary: 'Gives the lines that commands print on the controller',
    asksController: true,
    run(terms, _, rt) {
      const texts = answers(terms, (term) => textOf({ kind: 'pipe', command: asText(term, 'The command') }, rt));
      return isPending(texts) ? PENDING : texts.flatMap((text) => splitLines(toText(text), false));
    },
  }),
  defineLookup({
    name: 'url',
    terms: 'URLs',
    summary: 'Gives the lines that servers answer with, or their whole texts',
    params: [
      optional('split_lines', true),
      optional('headers', new Map()),
      optional('validate_certs', true),
      optional('use_proxy', true),
      ...['username', 'password', 'force_basic_auth', 'force', 'timeout', 'http_agent', 'follow_redirects'].map(
        (name) => optional(name),
      ),
      ...['use_netrc', 'unix_socket', 'ca_path'].map((name) => optional(name)),
    ],
    asksController: true,
    run(terms, options, rt) {
      const lists = answers(terms, (term): Val => linesAt(asText(term, 'The URL'), options, rt));
      return isPending(lists) ? PENDING : lists.flatMap((list) => (isList(list) ? list : [list]));
    },
  }),
  defineLookup({
    name: 'fileglob',
    terms: 'patterns',
    summary: 'Gives the files of the controller that match patterns of one folder',
    asksController: true,
    run(terms, _, rt) {
      const lists = answers(terms, (term): Val | Pending => {
        const pattern = asText(term, 'The pattern');
        const answer = rt.ask({ kind: 'glob', pattern });
        if (answer.kind === 'pending') return PENDING;
        return answer.kind === 'list' ? answer.items : missing(answer, pattern);
      });
      return isPending(lists) ? PENDING : lists.flatMap((list) => (isList(list) ? list : [list]));
    },
  }),
  defineLookup({
    name: 'filetree',
    collection: 'community.general',
    terms: 'folders',
    summary: 'Gives all files, folders and links below folders of the controller; of equal paths the first',
    asksController: true,
    run(terms, _, rt) {
      const lists = answers(terms, (term): Val | Pending => {
        const path = asText(term, 'The folder');
        const answer = rt.ask({ kind: 'tree', path });
        if (answer.kind === 'pending') return PENDING;
        return answer.kind === 'tree' ? answer.entries : missing(answer, path);
      });
      if (isPending(lists)) return PENDING;
      const byPath = new Map<Val, Val>();
      for (const entry of lists.flat())
        if (!byPath.has(rt.item(entry, 'path'))) byPath.set(rt.item(entry, 'path'), entry);
      return [...byPath.values()];
    },
  }),
  defineLookup({
    name: 'inventory_hostnames',
    terms: 'host patterns',
    summary: 'Gives the hosts of the inventory that patterns name',
    asksController: true,
    run(terms, _, rt) {
      const answer = rt.ask({ kind: 'hosts', pattern: terms.map(toText).join(',') });
      if (answer.kind === 'pending') return PENDING;
      return answer.kind === 'list' ? answer.items : [];
    },
  }),
  defineLookup({
    name: 'first_found',
    terms: 'paths, or dicts of files and paths',
    summary: 'Gives the first of several files that is there',
    params: [optional('files', []), optional('paths', []), optional('skip', false)],
    asksController: true,
    run: (terms, options, rt) => firstFound(terms, options, rt),
  }),
  defineLookup({
    name: 'password',
    terms: 'paths, with parameters after them if need be',
    summary: 'Gives the password in a file of the controller, beside the playbook; makes one where there is none',
    params: [optional('length'), optional('chars'), optional('encrypt'), optional('ident'), optional('seed')],
    asksController: true,
    run: (terms, options, rt) => answers(terms, (term) => passwordOf(term, options, rt)),
  }),
];

/** Returns the options that a template lookup overrides. */
function readingOf(options: Dict): Pick<Extract<Request, { kind: 'template' }>, 'reading'> {
  const text = (name: string): string | undefined => {
    const value = known(options.get(name) ?? null);
    return value === null ? undefined : toText(value);
  };
  const pair = (kind: string, start: string, end: string): readonly [string, string] | undefined => {
    const [from, to] = [text(`${kind}_start_string`), text(`${kind}_end_string`)];
    return from === undefined && to === undefined ? undefined : [from ?? start, to ?? end];
  };
  const variable = pair('variable', '{{', '}}');
  const comment = pair('comment', '{#', '#}');
  const trimBlocks = asOption(options.get('trim_blocks') ?? true);
  if (variable === undefined && comment === undefined && trimBlocks) return {};
  return {
    reading: {
      trimBlocks,
      delimiters: { ...(variable === undefined ? {} : { variable }), ...(comment === undefined ? {} : { comment }) },
    },
  };
}
