import { endpointText } from '../../core/address.ts';
import { lastLines } from '../../core/last-lines.ts';
import { fail, type SshConnectFailure } from './failures.ts';
import type { SshSettings } from './ssh-settings.ts';

/** Converts the error output of the system's ssh to the same failures as those of ssh2 connections. */
export function explainOpenssh(
  name: string,
  settings: SshSettings,
  stderr: string,
  why: string,
): { readonly ok: false; readonly error: SshConnectFailure } {
  const seen = lastLines(stderr);
  const rest = seen === undefined ? {} : { stderr: seen };
  const where = `${settings.user}@${endpointText(settings.host, settings.port)}`;
  if (/REMOTE HOST IDENTIFICATION HAS CHANGED|revoked/i.test(stderr)) {
    return fail('host-key-mismatch', `The host key of "${name}" changed or is revoked`, {
      ...rest,
      help: 'If the host was reinstalled, remove the old key with ssh-keygen -R; if not, somebody may be in between',
    });
  }
  if (/Host key verification failed|host key is known/i.test(stderr)) {
    return fail('host-key-mismatch', `The host key of "${name}" is not known`, {
      ...rest,
      help: 'Compare the fingerprint on the host, then add the key, or run once with --host-key accept-new',
    });
  }
  if (/Permission denied|Too many authentication failures/.test(stderr)) {
    return fail('auth-failed', `Cannot log in to "${name}" as ${where}: ${lastLines(stderr, 1) ?? why}`, {
      ...rest,
      help: 'Check ansible_user, the key and the authorized_keys of that user',
    });
  }
  if (
    /Connection refused|timed out|Could not resolve|No route to host|Network is unreachable|cannot be started/.test(
      stderr + why,
    )
  ) {
    return fail(
      'unreachable',
      `Cannot reach "${name}" at ${endpointText(settings.host, settings.port)}: ${lastLines(stderr, 1) ?? why}`,
      {
        ...rest,
        retry: 'transient',
        help: 'Check that the host is up and sshd runs there, ansible_host and ansible_port',
      },
    );
  }
  // The end of a ProxyCommand does not mean that the host is busy.
  const again =
    /kex_exchange_identification|Connection (reset|closed) by/.test(stderr) && !stderr.includes('UNKNOWN port 65535');
  const failed = fail(
    'unreachable',
    `"${name}" at ${endpointText(settings.host, settings.port)} rejected the login: ${lastLines(stderr, 1) ?? why}`,
    {
      ...rest,
      retry: 'transient',
      help: 'Try the same with ssh -v',
    },
  );
  return { ok: false, error: again ? { ...failed.error, again: true } : failed.error };
}
