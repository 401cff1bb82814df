import type { Diagnostic } from '../../core/diagnostic.ts';
import type { Location } from '../../core/source.ts';
import type { YamlCode } from './codes.ts';
import type { Fix } from './fix.ts';

/** A mistake in the text, with a fix that lets the parser continue after it. */
export interface Finding {
  /** Absent if Ansible accepts the text and only the parser does not. */
  readonly diagnostic?: Problem;
  readonly fix?: Fix;
  /** True if the message comes from the parser. It is unreliable if the line has another mistake. */
  readonly fromParser: boolean;
}

/** A diagnostic of the YAML parser. It always has a location. */
export interface Problem extends Diagnostic {
  readonly code: YamlCode;
  readonly at: Location;
}

export function problem(code: YamlCode, message: string, at: Location, help?: string): Problem {
  return { code, severity: 'error', message, at, ...(help === undefined ? {} : { help }) };
}
