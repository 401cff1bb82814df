import { endpointText } from '../../../../core/address.ts';
import type { Change } from '../../../../host/change.ts';
import { contentOf } from '../../../../host/content.ts';
import { quote, quoteAll } from '../../../../host/quote.ts';
import { runShell, writeFile } from '../../../../modules/contract/change.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { layoutOf, testName } from '../../../model/balancer-layout.ts';
import { setsHaproxy } from '../../../model/settings/haproxy.ts';
import { renderConfig } from '../../haproxy/config.ts';
import { testConfig, testPort, testScript } from '../../haproxy/test-start.ts';
import { compared } from './compared.ts';
import type { Params } from './params.ts';
import {
  type Container,
  configOf,
  currentText,
  inHaproxy,
  inPlace,
  isReady,
  localAddress,
  looks,
  onHost,
} from './protocol.ts';

/** Returns the words that run a program with the user, the capability and the limit of open files of the service. */
function likeService(unit: string): string {
  const script = `pid=$(systemctl show --property=MainPID --value ${quote(unit)})
files=$(awk '/^Max open files/ { print $5 }' /proc/$pid/limits) user=$(awk '/^Uid:/ { print $2 }' /proc/$pid/status)
exec prlimit --nofile="$files" setpriv --reuid="$user" --inh-caps=+net_bind_service --ambient-caps=+net_bind_service "$@"`;
  return quoteAll(['sh', '-c', script, 'sh']);
}

/** Tries changed settings in a second haproxy, before the balancer gets them. */
export function testStart(p: Params, seen: Seen, container: Container | undefined): readonly Change[] {
  const { settings, isOwn } = compared(p, p.servers, seen);
  if (isOwn ? settings.length === 0 : !setsHaproxy(p.node ?? {})) return [];
  const current = currentText(p, seen);
  const place = { address: localAddress(p), port: testPort };
  const script = testScript({
    ...place,
    launcher: container === undefined ? likeService(p.unit) : quoteAll(inPlace(container, [])),
    configFile: inHaproxy(p, testName),
    pidFile: `${layoutOf(p.placement).socketDirectory}/test.pid`,
    until:
      p.min_up === 0
        ? { kind: 'tcp', host: place.address, port: testPort, open: true, timeoutMs: 1000 }
        : { kind: 'successive', times: looks(p, current), of: isReady(p, endpointText(place.address, testPort), 2000) },
    timeoutMs: p.timeout * 1000,
  });
  const text = testConfig(renderConfig(configOf(p)), current ?? '', place);
  return [
    writeFile(onHost(p, testName), contentOf(text), { mode: 0o644, quiet: true }),
    runShell(script, { summary: 'test the next configuration in a second haproxy', touches: [], quiet: true }),
    { kind: 'remove', path: onHost(p, testName), recursive: false, quiet: true },
  ];
}
