import type { Diagnostic } from '../core/diagnostic.ts';
import { type DiagnosticFormat, formatDiagnostics } from '../core/diagnostic-text.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { painter } from '../core/paint.ts';
import type { Redactor } from '../core/redact.ts';
import { counted } from '../report/counted.ts';
import type { Output, System } from '../system/system.ts';
import type { OutputOptions } from './option-values.ts';

export interface DiagnosticOutput {
  readonly output: Output;
  readonly format: DiagnosticFormat;
  readonly color: boolean;
  /** Removes secrets from excerpts of files that were encrypted. */
  readonly redactor?: Redactor;
}

/**
 * Writes diagnostics, followed by their count in the text format. Without diagnostics, writes only the empty JSON list.
 */
export function writeDiagnostics(
  diagnostics: readonly Diagnostic[],
  { output, format, color, redactor }: DiagnosticOutput,
): void {
  if (diagnostics.length === 0 && format !== 'json') return;
  const text = formatDiagnostics(diagnostics, format, { ...output, color, redact: redactor?.text });
  output.write(redactor?.text(text) ?? text);
  if (format === 'text') output.write(`\n${summary(diagnostics)}\n`);
}

/** The options of the command, if it has any for its output. */
type Style = Partial<OutputOptions> & Pick<DiagnosticOutput, 'redactor'>;

/** Writes diagnostics to stderr. */
export function printProblems(diagnostics: readonly Diagnostic[], { err }: System, style: Style = {}): void {
  writeDiagnostics(diagnostics, { format: 'text', ...style, output: err, color: err.color && style.color !== false });
}

/** Writes diagnostics to stderr, and returns the exit code for bad input. */
export function refuse(diagnostics: readonly Diagnostic[], system: System, style?: Style): number {
  printProblems(diagnostics, system, style);
  return exitCodes.badInput;
}

function summary(diagnostics: readonly Diagnostic[]): string {
  const errors = diagnostics.filter((diagnostic) => diagnostic.severity === 'error').length;
  const warnings = diagnostics.length - errors;
  const parts = [
    ...(errors > 0 ? [counted(errors, 'error')] : []),
    ...(warnings > 0 ? [counted(warnings, 'warning')] : []),
  ];
  return parts.join(' and ');
}

/** Returns what paints lines for an output, and writes them there without secrets. */
export function writerOf(output: Output, { redactor }: { readonly redactor: Redactor }, { color }: OutputOptions) {
  return {
    paint: painter(color && output.color, { ...output, redact: redactor.text }),
    write: (lines: readonly string[]): void => output.write(`${redactor.text(lines.join('\n'))}\n`),
  };
}
