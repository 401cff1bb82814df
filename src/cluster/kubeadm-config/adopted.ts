import type { Json } from '../../core/value.ts';
import { hashOf } from '../../host/content.ts';
import type { Fields } from '../model/differences.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import type { FieldsByTarget, Target } from './comparison.ts';
import { fieldName } from './describe.ts';
import { pathOf, recordText } from './fields.ts';

// "hlb adopt" writes nothing to a host, so an adopted configuration has no record until hlb first changes it. The setting
// `adopted` stands in for the record: a configuration that still has its fingerprint counts as applied by hlb.

/** Leaves out the names in certificates, to which a move of the endpoint adds one. */
export function fingerprintOf(target: Target, live: Fields): string {
  const fields = new Map([...live].filter(([field]) => pathOf(field)[0] !== 'certificate'));
  return `${target} ${hashOf('sha256', recordText(fields)).slice(0, 16)}`;
}

/** Returns the fields for a comparison, with the names of the fields that hlb adds to adopted configurations. */
export function withAdopted<Of extends Target>({ adopted }: Pick<ClusterModel, 'adopted'>, fields: FieldsByTarget<Of>) {
  const applied = new Map(fields.applied);
  const offered: string[] = [];
  for (const [target, live] of fields.live) {
    const found = applied.get(target) === undefined ? adopted[fingerprintOf(target, live)] : undefined;
    if (found === undefined) continue;
    // What the inventory could not express stays a hand edit, which no playbook erases.
    const isUntouched = ([field]: readonly [string, Json]) => found.untouched.includes(fieldName(target, field));
    const wanted = [...(fields.wanted.get(target) ?? [])];
    applied.set(target, new Map([...[...live].filter((one) => !isUntouched(one)), ...wanted.filter(isUntouched)]));
    offered.push(...found.offered);
  }
  return { live: fields.live, wanted: fields.wanted, applied, offered };
}
