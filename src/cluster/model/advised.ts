import { printableLine } from '../../core/printable.ts';
import { shellQuote } from '../../language/python/shell-quote.ts';

/**
 * The tag for a command that the operator may paste. Each value becomes one word, and each list several. A word that would be
 * an option gets "./", unless it follows "--".
 */
export function advised(texts: TemplateStringsArray, ...values: readonly (string | readonly string[])[]): string {
  return texts
    .map(
      (text, at) =>
        text +
        [values[at] ?? []]
          .flat()
          .map((one) => wordOf(one, text))
          .join(' '),
    )
    .join('');
}

function wordOf(value: string, before: string): string {
  const word = value.startsWith('-') && !before.endsWith(' -- ') ? `./${value}` : value;
  // In fish, a backslash escapes a quote even between single quotes.
  return shellQuote(printableLine(word)).replaceAll('\\', String.raw`'\\'`);
}
