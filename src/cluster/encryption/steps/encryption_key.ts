import { z } from 'zod';
import { keyName, ownKeyOf } from '../keys.ts';
import { command } from '../../../host/ask.ts';
import { filledText, optional } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { fileQuery, pathParam, providersOf } from '../host/encryption-file.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  path: pathParam,
  name: optional(filledText(), 'Name of the key; by default derived from the current time'),
});

const random = command(['sh', '-c', 'head -c 32 /dev/urandom | base64'], {
  answers: [{ code: 0, lines: '^[A-Za-z0-9+/]{43}=$', least: 1 }],
});

/** Writes nothing: `encryption_config` gives the key to each control plane. */
export default defineStep({
  name: 'encryption_key',
  summary:
    'Returns a key of the encryption configuration, or a new random key if the configuration has no key of this name',
  params,
  returns: z.object({
    name: z.string().meta({ description: 'Name of the key' }),
    secret: z.string().meta({ description: '32 bytes as base64', secret: true }),
  }),
  observe: (p) => [fileQuery(p.path), random],
  plan: (p, seen) => {
    const providers = providersOf(seen(fileQuery(p.path)));
    return providers.ok
      ? plan([], { why: 'reading changes nothing' })
      : refuse(`${p.path} has another form: ${providers.error}`);
  },
  result: (p, seen, _plan, _done, _inputs, { now }) => {
    const name = p.name ?? keyName(now);
    const providers = providersOf(seen(fileQuery(p.path)));
    const known = (providers.ok ? providers.value : []).map(ownKeyOf).find((key) => key?.name === name);
    return { name, secret: known?.secret ?? seen(random).stdout.trim() };
  },
});
