import { crictl } from './crictl-commands.ts';
import { serveCrictl } from './crictl-server.ts';
import { program } from './program.ts';

// Beside a real kubelet, a service of the host runs the server (src/lab/kubernetes/packages.ts).
if (process.argv[2] === '--serve') serveCrictl();
else program('crictl', crictl);
