import { parse, stringify, TomlError, type TomlTable, type TomlValue } from 'smol-toml';
import { err, ok, type Result } from '../../core/result.ts';

export type Table = TomlTable;
export type Path = readonly string[];

/** The error gives only a position, since the line may contain a password. */
export function parseToml(path: string, text: string): Result<Table, string> {
  try {
    // So that 1 and 1.0 keep their types when the table is written again.
    return ok(parse(text, { integersAsBigInt: true }));
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    return err(`${path} is not valid TOML at line ${error.line}, column ${error.column}`);
  }
}

export const tomlText = (table: Table): string => `${stringify(table, { numbersAsFloat: true }).trim()}\n`;

export const isTable = (value: TomlValue | undefined): value is Table =>
  typeof value === 'object' && !Array.isArray(value) && !(value instanceof Date);

export function valueAt(table: Table, path: Path): TomlValue | undefined {
  return path.reduce<TomlValue | undefined>(
    (value, key) => (isTable(value) && Object.hasOwn(value, key) ? value[key] : undefined),
    table,
  );
}

export function keysAt(table: Table, path: Path): readonly string[] {
  const value = valueAt(table, path);
  return isTable(value) ? Object.keys(value) : [];
}

export const textsOf = (value: unknown): readonly string[] =>
  [value].flat().filter((one): one is string => typeof one === 'string' && one !== '');

/** Returns a copy with another value, or without the key. */
export function withValue(table: Table, [key, ...rest]: Path, value: TomlValue | undefined): Table {
  if (key === undefined) return table;
  const inner = valueAt(table, [key]);
  const next = rest.length === 0 ? value : withValue(isTable(inner) ? inner : {}, rest, value);
  if (next !== undefined) return { ...table, [key]: next };
  return Object.fromEntries(Object.entries(table).filter(([name]) => name !== key));
}
