import type { CommandQuery } from '../../host/observation.ts';
import { quote, quoteAll } from '../../host/quote.ts';
import { adminKubeconfig } from '../../modules/contract/kubernetes.ts';
import { reported } from '../model/rollback-message.ts';
import { kubectlQuery, kubectlWords } from './kubectl.ts';

/** The queries and the lines of shell that read objects in kube-system. */

export const inSystem = ['--namespace=kube-system'];
export const kubectl = quoteAll(kubectlWords(adminKubeconfig, [...inSystem, '--request-timeout=30s']));

/** Prints the last line that a failed pod with this label has logged, or else why it waits. */
export const report = (selector: string): string => `said=$(${kubectl} get pods -l ${selector} ${quote(
  `--output=jsonpath={range .items[*]}{.metadata.name} {.status.containerStatuses[0].ready} {.status.containerStatuses[0].state.waiting.message}{"\\n"}{end}`,
)} | while read -r pod ready waiting; do
[ "$ready" = true ] || { printf '%s\\n' "$waiting"; ${kubectl} logs --tail=1 "$pod" 2>/dev/null; }
done | grep . | tail -n 1)
[ -z "$said" ] || printf '%s %s\\n' ${quote(reported)} "$said" >&2`;

export const systemObject = (kind: string, ...names: readonly string[]): CommandQuery =>
  kubectlQuery(adminKubeconfig, ['--namespace=kube-system', 'get', kind, ...names, '--ignore-not-found', '-o', 'json']);
