import type { Filter, Test } from '../define.ts';
import { evaluationErrorOf, fail } from '../runtime/failure.ts';
import { bind } from '../runtime/signature.ts';
import type { Runtime, Val } from '../runtime/value.ts';
import { begin, emptyEnvironment } from '../session.ts';
import type { Arguments, Expr, Span } from '../syntax/ast.ts';
import type { SyntaxProblem } from '../syntax/token.ts';

interface Sample {
  /** An input that the filter or test takes, whatever its arguments are. */
  readonly input: Val;
  /** Stands for the first argument, whose validity depends on the input. */
  readonly first?: Val;
}

const text: Sample = { input: '' };
const dict: Sample = { input: new Map() };
const list: Sample = { input: [] };
const network: Sample = { input: '192.0.2.1/24' };

/** The filters and tests whose arguments name an algorithm, an operator, a query or the like. */
const samples: ReadonlyMap<string, Sample> = new Map(
  Object.entries<Sample>({
    b64decode: text,
    b64encode: text,
    cidr_merge: list,
    combine: dict,
    comment: text,
    dictsort: dict,
    hash: text,
    human_readable: { input: 1n },
    human_to_bytes: { input: '1' },
    hwaddr: { input: '02:00:00:00:00:01' },
    ipaddr: network,
    ipv4: network,
    ipv6: { input: '2001:db8::1/64' },
    json_query: { input: null },
    password_hash: text,
    regex: { input: '', first: '' },
    regex_escape: text,
    rekey_on_member: { input: [], first: 'key' },
    round: { input: 1.5 },
    to_uuid: text,
    urlsplit: { input: 'https://example.com/' },
    version: { input: '1.0.0', first: '1.0.0' },
  }),
);

/** Reports literal arguments that a filter or test refuses, by trying it on a sample. */
export function checkLiterals(definition: Filter | Test, args: Arguments, at: Span, problems: SyntaxProblem[]): void {
  const sample = samples.get(definition.name);
  const values = sample === undefined ? undefined : literalValues(definition, sample, args);
  if (sample === undefined || values === undefined) return;
  const { rt } = begin(emptyEnvironment, false).frame;
  // A hash asks for its steps after it has checked its arguments, and need not be computed.
  const brief: Runtime = { ...rt, spend: (steps) => (steps > 9 ? fail('fuel', 'The trial has ended') : undefined) };
  try {
    definition.run(sample.input, values, brief);
  } catch (error) {
    const failure = evaluationErrorOf(error);
    if (failure === undefined) throw error;
    // A query may expect another type of input than the sample.
    if (failure.reason === 'fuel' || (definition.name === 'json_query' && failure.reason === 'type')) return;
    const { message, help } = failure;
    problems.push({ code: 'expr/arguments', message, from: at.from, to: at.to, ...(help !== undefined && { help }) });
  }
}

/**
 * Returns the arguments in the order of the parameters. What an argument may be depends on those before it, so all from the
 * first computed one on are left at their defaults. Returns `undefined` if there is nothing to try.
 */
function literalValues({ params }: Filter | Test, { first }: Sample, args: Arguments): readonly Val[] | undefined {
  const names = args.named.map(({ name }) => name);
  if (args.spread !== undefined || args.spreadNamed !== undefined) return undefined;
  const { slots, problems } = bind(params, args.positional.length, names, '');
  if (problems.length > 0) return undefined;
  const named = (name: string): Expr | undefined => args.named.find((one) => one.name === name)?.value;
  const values: Val[] = [];
  let isComputed = false;
  for (const [index, slot] of slots.entries()) {
    const param = params[index];
    const node =
      slot.from === 'positional' ? args.positional[slot.index] : slot.from === 'named' ? named(slot.name) : undefined;
    if (index === 0 && first !== undefined) values.push(first);
    else if (slot.from === 'rest') values.push([]);
    else if (slot.from === 'keywords')
      values.push(new Map(slot.names.flatMap((name) => literalEntry(name, named(name)))));
    else if (node?.kind === 'const' && !isComputed) values.push(node.value);
    else if (param?.kind !== 'optional') return undefined;
    else {
      isComputed ||= node !== undefined;
      values.push(param.fallback);
    }
  }
  return values;
}

function literalEntry(name: string, node: Expr | undefined): readonly (readonly [Val, Val])[] {
  return node?.kind === 'const' ? [[name, node.value]] : [];
}
