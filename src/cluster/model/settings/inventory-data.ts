import { Document, isCollection, Scalar, type ToStringOptions, visit } from 'yaml';
import { unicodeEscape } from '../../../core/printable.ts';
import type { Json } from '../../../core/value.ts';

// The way of a host's text into a project, or into lines that the operator pastes there.

/** What a terminal, an editor or a parser of YAML would not take for a character of the line. */
const invisible = /[\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff\ufffe\uffff]/g;

/** The tags of Jinja, and the first line with which a template chooses other tags. */
const templateStart = /^#(?=jinja2:)|\{[{%#]+/g;

/** Returns the scalar that hlb reads back as exactly this text. Write its document with `yamlText`. */
export function asData(text: string): Scalar<string> {
  const scalar = new Scalar(text);
  if (text.search(templateStart) !== -1) scalar.tag = '!unsafe';
  if (/[^ -~]|^<<$/.test(text)) scalar.type = Scalar.QUOTE_DOUBLE;
  return scalar;
}

/** Returns the template that renders to this text. */
export const asTemplate = (text: string): string => text.replaceAll(templateStart, (signs) => `{{ '${signs}' }}`);

export const yamlText = (document: Document, options: ToStringOptions = {}): string =>
  document.toString({ lineWidth: 0, doubleQuotedAsJSON: true, ...options }).replaceAll(invisible, unicodeEscape);

/** Writes a value whose texts are all data. Collections at the depth `flowFrom` are on one line. */
export function dataLines(value: Json, { flowFrom = Number.POSITIVE_INFINITY } = {}): string[] {
  const document = new Document(value, { compat: 'yaml-1.1', aliasDuplicateObjects: false });
  visit(document, (_key, node, parents) => {
    if (isCollection(node)) node.flow = parents.filter(isCollection).length >= flowFrom;
    if (node instanceof Scalar && typeof node.value === 'string') Object.assign(node, asData(node.value));
  });
  return yamlText(document, { flowCollectionPadding: false }).trimEnd().split('\n');
}
