import { textOf } from '../../../../core/bytes.ts';
import { err, ok, type Result } from '../../../../core/result.ts';
import { fromData, isJsonObject, type Json, type JsonObject, toJson } from '../../../../core/value.ts';
import { file } from '../../../../host/ask.ts';
import type { Inputs, Need } from '../../../../modules/contract/need.ts';
import { documentsOf, itemsOf, objectAt, textAt } from '../../kube-objects.ts';
import { type Ask, downloadedText, downloadQuery, inputText } from '../../manifest-source.ts';
import type { Params } from './params.ts';

/** The objects that a task describes. */

const isUrl = (src: string): boolean => /^https?:\/\//.test(src);

export function needsOf(p: Params): readonly (Need & { kind: 'file' | 'template' })[] {
  if (p.src !== undefined)
    return isUrl(p.src) || /^[/~]/.test(p.src) ? [] : [{ kind: 'file', src: p.src, inMemory: true }];
  return (p.template ?? []).map((one) => {
    const variable = [one.variable_start_string, one.variable_end_string] as const;
    const block = [one.block_start_string, one.block_end_string] as const;
    const delimiters = [...variable, ...block].join(' ') === '{{ }} {% %}' ? {} : { delimiters: { variable, block } };
    return {
      kind: 'template',
      src: one.path,
      options: { trimBlocks: one.trim_blocks, lstripBlocks: one.lstrip_blocks, newlineSequence: '\n', ...delimiters },
    };
  });
}

/** Returns texts and mappings; undefined while the host has not answered. */
function sourcesOf(p: Params, inputs: Inputs, ask: Ask): Result<readonly Json[], string> | undefined {
  const needs = needsOf(p);
  if (needs.length > 0 || p.template !== undefined) return ok(needs.map((need) => inputText(inputs(need).content)));
  if (p.resource_definition !== undefined) {
    const given = toJson(fromData(p.resource_definition));
    return ok(given === null || typeof given !== 'object' || isJsonObject(given) ? [given] : given);
  }
  if (p.src === undefined) return ok([{}]);
  if (isUrl(p.src)) {
    const answer = ask(downloadQuery(p.src));
    const text = answer && downloadedText(p.src, answer);
    return text?.ok ? ok([text.value]) : text;
  }
  const found = ask(file(p.src, { follow: true, contentLimit: 64 * 1024 * 1024 }));
  if (found === undefined) return undefined;
  return found.exists && found.content !== undefined
    ? ok([textOf(found.content)])
    : err(
        `The host has no file ${p.src}. For a file of the controller, write: definition: "{{ lookup('file', PATH) }}"`,
      );
}

/** Returns the definitions, completed by the parameters; undefined while the host has not answered. */
export function definitionsOf(p: Params, inputs: Inputs, ask: Ask): Result<readonly JsonObject[], string> | undefined {
  const sources = sourcesOf(p, inputs, ask);
  if (!sources?.ok) return sources;
  const objects: JsonObject[] = [];
  for (const source of sources.value) {
    if (typeof source === 'string') {
      const documents = documentsOf(source);
      if (!documents.ok) return err(`${p.src ?? 'The definition'} is no manifest: ${documents.error}`);
      objects.push(...documents.value.filter((one) => Object.keys(one).length > 0));
    } else if (isJsonObject(source)) objects.push(source);
    else if (source !== null) return err('Expected mappings or YAML text in "definition"');
  }
  return ok(objects.flatMap(itemsOf).map((object) => completed(p, object)));
}

function completed(p: Params, object: JsonObject): JsonObject {
  const given = Object.entries({ name: p.name, generateName: p.generate_name, namespace: p.namespace });
  const metadata = Object.fromEntries(given.flatMap(([field, value]) => (value ? [[field, value]] : [])));
  return {
    apiVersion: p.api_version,
    kind: p.kind ?? '',
    ...object,
    metadata: { ...metadata, ...objectAt(object, 'metadata') },
  };
}

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors */
export function hasLabels(object: JsonObject, selectors: readonly string[]): boolean {
  const labels = objectAt(object, 'metadata', 'labels');
  const requirements = selectors.join(',').match(/(?:[^,(]|\([^)]*\))+/g) ?? [];
  return requirements.every((requirement) => {
    const [, not, key = '', operator, values = ''] =
      /^\s*(!)?\s*([^\s!=]+)\s*(!=|==?|notin|in)?\s*\(?([^)]*)\)?\s*$/.exec(requirement) ?? [];
    if (operator === undefined) return key in labels === (not === undefined);
    const isAmong = key in labels && values.split(',').some((value) => value.trim() === textAt(labels, key));
    return isAmong !== (operator === '!=' || operator === 'notin');
  });
}
