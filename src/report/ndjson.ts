import { placeJson } from '../core/place-json.ts';
import type { Location } from '../core/source.ts';
import { neverRedraws, type View } from './view.ts';

/**
 * Creates the view for `--json`, which prints each event as a line of JSON. Places have the form `{path, line, column,
 * endLine, endColumn}`.
 */
export function createNdjsonView(write: (text: string) => void): View {
  const withPlaces = (_key: string, value: unknown): unknown => (isLocation(value) ? placeJson(value) : value);
  return {
    emit: (event) => write(`${JSON.stringify(event, withPlaces)}\n`),
    ...neverRedraws,
  };
}

/**
 * Returns whether a value is a location. The combination of a source with two offsets does not occur in results of
 * hosts.
 */
function isLocation(value: unknown): value is Location {
  return (
    typeof value === 'object' &&
    value !== null &&
    'source' in value &&
    'start' in value &&
    'end' in value &&
    typeof value.start === 'number' &&
    typeof value.end === 'number' &&
    typeof value.source === 'object' &&
    value.source !== null &&
    'path' in value.source &&
    'text' in value.source
  );
}
