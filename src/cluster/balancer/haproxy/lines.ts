import { startsSection } from '../../model/haproxy-sections.ts';

/** A line of a configuration, with single spaces between its words. Unlike `parseConfig`, this accepts any text. */
export interface ConfigLine {
  readonly number: number;
  /** The first line of its section, such as `frontend api`; empty above the first one. */
  readonly section: string;
  readonly text: string;
}

export function configLines(config: string): readonly ConfigLine[] {
  let section = '';
  return config.split('\n').map((raw, index) => {
    const text = raw.trim().replaceAll(/\s+/g, ' ');
    if (startsSection(text)) section = text;
    return { number: index + 1, section, text };
  });
}

/**
 * Replaces each `bind` line, for a second haproxy on the host. Where `bind` returns undefined, the section gets an abstract
 * socket that begins with `name`, and so needs no port.
 */
export function withBinds(config: string, name: string, bind: (line: ConfigLine) => string | undefined): string {
  const raw = config.split('\n');
  return configLines(config)
    .map((line, at) => (line.text.startsWith('bind ') ? `  ${bind(line) ?? `bind abns@${name}-${at}`}` : raw[at]))
    .join('\n');
}

/** Hides what follows a word such as `auth` or `password`. A hand edit comes from no vault, so no redactor knows its secrets. */
export const shownLine = (line: string): string =>
  line.replace(/((?:auth|passw|secret|token|setenv|header|hdr|cookie)\S*[^\S\n]+)\S.*/gi, '$1HIDDEN');
