import { createCache, perObject } from '../../../core/memo.ts';
import { boolean, integer, listOf, mappingOf, type Type, text, unknown } from '../../../language/expr/types/type.ts';
import type { Module } from '../../../modules/contract/define.ts';
import type { Loop, Task } from '../tree.ts';
import { typeOfSchema } from './type.ts';

/** Fields that every result can have in addition to those of the module. */
const common: Readonly<Record<string, Type>> = {
  changed: boolean,
  failed: boolean,
  skipped: boolean,
  unreachable: boolean,
  msg: unknown,
  skip_reason: text,
  skipped_reason: text,
  false_condition: unknown,
  exception: unknown,
  warnings: listOf(text),
  deprecations: unknown,
  diff: unknown,
  invocation: unknown,
  censored: text,
  ansible_facts: unknown,
  failed_when_result: unknown,
  changed_when_result: unknown,
  failed_when_suppressed_exception: unknown,
  // Fields that any failing module can add.
  rc: integer,
  stdout: text,
  stdout_lines: listOf(text),
  stderr: text,
  stderr_lines: listOf(text),
  module_stdout: text,
  module_stderr: text,
};

const onLoop: Readonly<Record<string, Type>> = {
  item: unknown,
  ansible_loop_var: text,
  ansible_index_var: text,
  ansible_loop: unknown,
  _ansible_item_label: unknown,
};

const inBackground: Readonly<Record<string, Type>> = {
  ansible_job_id: text,
  started: unknown,
  finished: unknown,
  results_file: text,
  // Set if the time limit expired.
  async_result: unknown,
};

type Fields = Extract<Type, { readonly kind: 'mapping' }>;

/** Returns the type of a result that has only the fields of its module and the common ones. */
function returnedBy(module: Module): Fields {
  const returned = typeOfSchema(module.returns);
  const own = returned.kind === 'mapping' ? returned.fields : new Map<string, Type>();
  const fields = new Map([...own, ...Object.entries(common).filter(([name]) => !own.has(name))]);
  return { kind: 'mapping', fields, open: returned.kind !== 'mapping' || returned.open };
}

const typesOf = perObject(() => createCache<Type>(1_000));

/**
 * Returns the type of a registered result. It combines success, failure and skipping, because a later task can read the
 * fields of each. Equal types are the same object.
 */
export function resultType({ module, until, retries, async, loop }: Task): Type {
  return typeOf(module, extraFields(until.length > 0 || retries !== undefined, async !== undefined), loop?.control);
}

/**
 * Returns the type of a result as the task's own `until`, `changed_when` and `failed_when` see it: for a single item,
 * not for the whole loop.
 */
export function attemptType({ module, async }: Task): Type {
  return typeOf(module, extraFields(true, async !== undefined), undefined);
}

function extraFields(isRetried: boolean, isAsync: boolean): Readonly<Record<string, Type>> {
  return { ...(isRetried ? { attempts: integer } : {}), ...(isAsync ? inBackground : {}) };
}

function typeOf(module: Module, extra: Readonly<Record<string, Type>>, control: Loop['control'] | undefined): Type {
  return typesOf(module)([control?.loopVar, control?.indexVar, ...Object.keys(extra)].join(), () => {
    const returned = returnedBy(module);
    const one = { ...returned, fields: new Map([...returned.fields, ...Object.entries(extra)]) };
    return control === undefined ? one : loopResult(one, control);
  });
}

function loopResult(one: Fields, control: Loop['control']): Type {
  const loopNames: Record<string, Type> = { ...onLoop, [control.loopVar]: unknown };
  if (control.indexVar !== undefined) loopNames[control.indexVar] = integer;
  const item: Type = {
    kind: 'mapping',
    fields: new Map([...one.fields, ...Object.entries(loopNames)]),
    open: one.open,
  };
  const { rc: _rc, stdout: _out, stdout_lines: _outs, stderr: _err, stderr_lines: _errs, ...shared } = common;
  return mappingOf({ results: listOf(item), ...shared });
}
