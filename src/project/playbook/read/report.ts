import type { Code, Diagnostic } from '../../../core/diagnostic.ts';
import type { Location } from '../../../core/source.ts';

type Rest = Pick<Diagnostic, 'help' | 'related'>;

/** Collects all findings, so that one reading reports every problem. */
export interface Report {
  readonly error: (code: Code, at: Location, message: string, help?: string, related?: Rest['related']) => void;
  readonly warning: (code: Code, at: Location, message: string, help?: string, related?: Rest['related']) => void;
  readonly add: (diagnostics: readonly Diagnostic[]) => void;
  /**
   * Returns the findings in the order they were found. Duplicates, such as those of a role that is used twice, appear
   * once.
   */
  readonly all: () => readonly Diagnostic[];
}

export function createReport(): Report {
  const found = new Map<string, Diagnostic>();
  const add = (diagnostic: Diagnostic): void => {
    const { at } = diagnostic;
    const key = `${diagnostic.code} ${at?.source.path} ${at?.start} ${diagnostic.message}`;
    // The same finding can be a warning on one path and an error on another. The error wins.
    if (!found.has(key) || (diagnostic.severity === 'error' && found.get(key)?.severity === 'warning'))
      found.set(key, diagnostic);
  };
  return reportTo(add, () => [...found.values()]);
}

/** Returns a report that changes each error before it passes it on. */
export function changingErrors(report: Report, change: (error: Diagnostic) => Diagnostic): Report {
  return reportTo((one) => report.add([one.severity === 'error' ? change(one) : one]), report.all);
}

function reportTo(add: (diagnostic: Diagnostic) => void, all: Report['all']): Report {
  return {
    error: (...found) => add(diagnosticOf('error', ...found)),
    warning: (...found) => add(diagnosticOf('warning', ...found)),
    add: (diagnostics) => diagnostics.forEach(add),
    all,
  };
}

function diagnosticOf(
  severity: Diagnostic['severity'],
  code: Code,
  at: Location,
  message: string,
  help?: string,
  related?: Rest['related'],
): Diagnostic {
  return {
    code,
    severity,
    message,
    at,
    ...(help === undefined ? {} : { help }),
    ...(related === undefined || related.length === 0 ? {} : { related }),
  };
}
