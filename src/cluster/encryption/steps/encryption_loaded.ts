import { z } from 'zod';
import { hasLoaded } from '../keys.ts';
import { command, file } from '../../../host/ask.ts';
import { quoteAll } from '../../../host/quote.ts';
import { plan } from '../../../modules/contract/plan.ts';
import { pathParam } from '../host/encryption-file.ts';
import { ownServerParams, ownServerWords } from '../host/own-api-server.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({ path: pathParam, ...ownServerParams });
type Params = z.output<typeof params>;

/** The host filters the metrics, which have megabytes. */
function metricsQuery(p: Params) {
  const metrics = quoteAll(ownServerWords(p, ['--request-timeout=20s', 'get', '--raw=/metrics']));
  const wanted = '^(apiserver_encryption_config_controller_|process_start_time_seconds )';
  return command(['sh', '-c', `${metrics} | grep -E '${wanted}'`], { answers: [{ code: 0, lines: wanted, least: 1 }] });
}
const hashQuery = (p: Params) => file(p.path, { follow: true, hashes: ['sha256'] });
/** With fractions, because an API server may reload within the second before a change. */
const timeQuery = (p: Params) =>
  command(['stat', '-L', '-c', '%.Y', p.path], { answers: [{ code: 0, lines: String.raw`^\d+[.,]\d+$`, least: 1 }] });

/** An API server looks at the file once a minute, so repeat the task with `until`. */
export default defineStep({
  name: 'encryption_loaded',
  summary: 'Fails unless the API server of the host has loaded the current encryption configuration',
  params,
  observe: (p, _seen, _inputs, { check }) => (check ? [] : [metricsQuery(p), hashQuery(p), timeQuery(p)]),
  plan: (_p, _seen, _inputs, { check }) =>
    plan([], check ? { why: 'check mode writes no configuration', skip: true } : { why: 'asking changes nothing' }),
  result: (p, seen, _plan, _done, _inputs, { check }) => {
    if (check) return {};
    const fact = seen(hashQuery(p));
    const sha256 = fact.exists ? fact.hashes.sha256 : undefined;
    const changedAt = Number(seen(timeQuery(p)).stdout.replace(',', '.'));
    if (sha256 !== undefined && hasLoaded(seen(metricsQuery(p)).stdout, { sha256, changedAt })) return {};
    return {
      failed: true,
      msg: `The API server has not loaded ${p.path} since it changed. Restart it, or wait a minute if it reloads the file by itself`,
    };
  },
});
