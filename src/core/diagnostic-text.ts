import type { Diagnostic } from './diagnostic.ts';
import { diagnosticsGithub } from './diagnostic-github.ts';
import { inOrder } from './diagnostic-order.ts';
import { excerpt } from './excerpt.ts';
import { type Page, type Paint, painter } from './paint.ts';
import { placeJson } from './place-json.ts';
import { printable } from './printable.ts';
import { placeText } from './source.ts';
import { wrapped } from './wrapped.ts';

/** `text` for people, `json` for programs, `github` for annotations in GitHub Actions. */
export const diagnosticFormats = ['text', 'json', 'github'] as const;
export type DiagnosticFormat = (typeof diagnosticFormats)[number];

/** Formats diagnostics, sorted by place and without duplicates. The text ends with a line break. */
export function formatDiagnostics(
  diagnostics: readonly Diagnostic[],
  format: DiagnosticFormat,
  options: Page & { readonly color: boolean },
): string {
  const sorted = inOrder(diagnostics);
  if (format === 'json') return diagnosticsJson(sorted);
  if (format === 'github') return diagnosticsGithub(sorted);
  const paint = painter(options.color, options);
  return sorted.map((diagnostic) => `${textOf(diagnostic, paint).join('\n')}\n`).join('\n');
}

function textOf(diagnostic: Diagnostic, paint: Paint): readonly string[] {
  const { code, severity, message, at, related, help, conditional } = diagnostic;
  const style = severity === 'error' ? 'red' : 'yellow';
  const place = at === undefined ? '' : `${paint('bold', placeText(at))} `;
  return [
    ...wrapped(`${place}${paint(style, severity)} ${paint('dim', code)}: ${printable(message)}`, '    ', paint),
    ...(at === undefined ? [] : excerpt(at, paint, style)),
    ...(related ?? []).flatMap((one) => [
      ...wrapped(`  ${paint('bold', placeText(one.at))} ${printable(one.message)}`, '    ', paint),
      ...excerpt(one.at, paint, 'cyan', '    '),
    ]),
    ...(conditional === true ? [`  ${paint('cyan', 'note:')} This fails only a host that gets here`] : []),
    ...(help === undefined ? [] : wrapped(`  ${paint('cyan', 'help:')} ${printable(help)}`, '  ', paint)),
  ];
}

/** Formats diagnostics as a JSON array with an object per diagnostic, for editors and scripts. */
function diagnosticsJson(diagnostics: readonly Diagnostic[]): string {
  const items = diagnostics.map(({ code, severity, message, at, related, help }) => ({
    ...(at === undefined ? {} : placeJson(at)),
    severity,
    code,
    message,
    ...(help === undefined ? {} : { help }),
    ...(related === undefined || related.length === 0
      ? {}
      : { related: related.map((one) => ({ ...placeJson(one.at), message: one.message })) }),
  }));
  return `${JSON.stringify(items, null, 2)}\n`;
}
