import type { CodeTable } from '../core/diagnostic.ts';

/** Diagnostics of the command line. */
export const cliCodes = {
  'cli/no-inventory': {
    title: 'No inventory was given',
    explanation:
      'Without -i hlb knows no host but localhost. Name the inventory with -i, or set HLB_INVENTORY to it (several paths are separated by ":").',
  },
  'cli/settings': {
    title: 'The settings of a project are wrong or unsafe to read',
    explanation:
      'hlb.yml in the working directory or above it may hold "inventory", "vault_password_file", "become", "forks" and "ansible_modules". A file that another user of the machine could have written is not read.',
  },
  'cli/extra-vars': {
    title: 'An argument of -e cannot be read',
    explanation:
      '-e takes "name=value" (one or more, separated by spaces), a mapping in YAML or JSON that begins with "{", or "@" and the name of a file with such a mapping.',
  },
  'cli/module-unreadable': {
    title: 'A module beside the playbook does not load',
    explanation:
      'Every .ts, .mts, .js and .mjs file in modules/ (or library/) beside a playbook is a module, except tests and files whose name begins with "_". The message says which error it ended with, and where.',
  },
  'cli/module-invalid': {
    title: 'A file of modules/ exports no module',
    explanation:
      'The default export must be the result of defineModule, and have the name of the file: "export default defineModule({ name, summary, examples, params, returns, convergence, observe, plan, result })". The types of "hlb/module" describe these fields.',
  },
  'cli/module-taken': {
    title: 'Two modules have the same name',
    explanation:
      'A name means the same in every playbook, so built-in modules cannot be replaced. Give the module another name.',
  },
  'cli/unreadable-file': {
    title: 'A file that an option names cannot be read',
    explanation: 'The message says which file and why.',
  },
  'cli/not-utf8': {
    title: 'A text file is not UTF-8',
    explanation:
      'hlb reads text files as UTF-8, with or without a byte order mark, and guesses no other encoding. Convert the file with your editor or with iconv. In Windows PowerShell, ">" writes UTF-16; use "Set-Content -Encoding utf8". The module copy sends a file as it is. A vault password may be in any encoding, but opens a vault only in the encoding that has encrypted it. If an earlier hlb has encrypted the vault with a password that is not UTF-8, see the changelog.',
  },
  'cli/misnamed-file': {
    title: 'A file is ignored because of its name',
    explanation:
      'The name is close to one that hlb reads, such as all.yml.txt, which Notepad makes of all.yml. Rename the file, or move it away.',
  },
  'cli/unwritable-file': {
    title: 'A file cannot be written',
    explanation:
      'The message says which file and why. Files are replaced in one step, so an existing file is unchanged.',
  },
  'cli/vault-password': {
    title: 'There is no usable vault password',
    explanation:
      'A vault password is the content of a file, the output of a program, or typed at a terminal. It cannot be empty, the program must end with exit code 0, and a new password is typed twice. A program whose name ends with "-client" is called with "--vault-id" and the label.',
  },
  'cli/vault-id': {
    title: 'A label of vault passwords is wrong',
    explanation:
      '--vault-id takes "label@source", where the source is a file, a program or "prompt". If several passwords are given, --encrypt-vault-id names the label of the one that encrypts. A label cannot contain ";".',
  },
  'cli/vault-locked': {
    title: 'No vault password opens a file',
    explanation:
      'Give its password with --vault-id, --vault-password-file, --ask-vault-pass, or HLB_VAULT_PASSWORD_FILE in the environment. A vault that was cut or changed by hand cannot be opened at all.',
  },
  'cli/not-a-vault': {
    title: 'A vault command got a file of the wrong kind',
    explanation:
      'decrypt, view, edit and rekey need an encrypted file, whose first line begins with "$ANSIBLE_VAULT;". encrypt needs a file that is not encrypted.',
  },
  'cli/vault-text': {
    title: 'There is no text to encrypt',
    explanation: 'An empty text was given on the command line, on stdin or at the prompt.',
  },
  'cli/editor': {
    title: 'The editor failed',
    explanation:
      'hlb vault edit starts the program that EDITOR or VISUAL names, and vi if neither is set. If it ends with an exit code other than 0, the file is unchanged.',
  },
  'cli/no-terminal': {
    title: 'There is no terminal to ask for a password',
    explanation:
      'hlb asks for passwords on a terminal only. In CI give --become-password-file, or use keys and an agent for ssh.',
  },
  'cli/unknown-task': {
    title: '--start-at-task names a task at which the run cannot start',
    explanation: 'Use the name of a task, as --list-tasks prints it; "*" and "?" match any text and any character.',
  },
  'cli/no-shell': {
    title: 'hlb run got a pipe or a redirection for a command that no shell runs',
    explanation:
      'The module command starts the program itself, as in Ansible, so "|", ">" and "&&" are arguments of the program. Add "-m shell" to have a shell run the line.',
  },
  'cli/unknown-tag': {
    title: 'No task has a tag of --tags or --skip-tags',
    explanation:
      'A misspelt tag selects or skips nothing, as in Ansible, so hlb warns of it. Tags that only the files of include_tasks and include_role hold are not known before the run.',
  },
  'cli/nothing-to-resume': {
    title: 'There is no run to continue',
    explanation:
      '--resume continues the last run of the same playbooks with the same inventory if it was interrupted or hosts failed in it. "hlb runs list" shows the runs of this user on this machine.',
  },
  'cli/run-goes-on': {
    title: 'The run to continue is still active',
    explanation: 'Its process is still running on this machine. Stop it with Ctrl-C, or wait until it ends.',
  },
  'cli/resume-changed': {
    title: 'The input of a run has changed since it began',
    explanation:
      'A run that is continued must be the same run: the same files, variables and options. The message lists what is different. --resume-anyway continues with the present files and options; a task with other arguments counts as another task and runs.',
  },
  'cli/resume-uncertain': {
    title: 'A command may or may not have finished',
    explanation:
      'The run was interrupted while a command, or another task whose work cannot be seen on the host, was running. hlb never repeats such a task without being asked to. Find out whether its work is done; --resume-anyway runs it again. With "creates" or "removes", or with a module that looks at the host first, the question does not arise.',
  },
  'cli/journal-damaged': {
    title: 'The journal of a run cannot be read',
    explanation:
      'Each line of a journal ends with a checksum. The last line may be cut short, which a power failure does; damage elsewhere means that the file was edited or the disk is bad. Run the playbook without --resume: tasks observe what is there.',
  },
  'cli/no-failed-hosts': {
    title: 'No host failed in the last run',
    explanation:
      '--limit @failed stands for the hosts that failed or were unreachable in the last run of the same playbooks with the same inventory. For a file of that name, write "@./failed".',
  },
  'cli/unknown-run': {
    title: 'There is no such run',
    explanation:
      '"hlb runs list" shows the history of the cluster, and the runs whose journals are kept on this machine. The beginning of an id is enough.',
  },
  'cli/no-events': {
    title: 'A run has left no events for a report',
    explanation: 'A run keeps its events beside its journal. A run that could not write them has none.',
  },
  'cli/unknown-host': {
    title: 'The inventory has no such host',
    explanation: '"hlb inventory --graph" shows all hosts and groups.',
  },
  'cli/unknown-group': {
    title: 'The inventory has no such group',
    explanation: '"hlb inventory --graph" shows all hosts and groups.',
  },
  'cli/host-list': {
    title: 'A list of hosts cannot be read',
    explanation: 'hlb init takes hosts as "name" or "name=address", separated by commas: "cp1=192.0.2.11,cp2".',
  },
  'cli/login': {
    title: 'A login cannot be read',
    explanation:
      'hlb adopt takes a control plane as "[user@]host[:port]", with brackets around an IPv6 address before a port, and --node as "NAME=[user@]host[:port]", where NAME is the name of a Node.',
  },
  'cli/no-cluster': {
    title: 'hlb adopt found no kubeadm cluster to read',
    explanation:
      'The host must be a control plane of a cluster that kubeadm has made, with a working API, and the user must be root or have sudo. hlb does not manage k3s, RKE2, k0s, MicroK8s or Talos. Nothing was changed or written.',
  },
  'cli/what-if': {
    title: 'An argument of --what-if cannot be read',
    explanation: '--what-if takes the name of a host and its supposed state: "cp2=down" or "cp2=up".',
  },
  'cli/no-rollout': {
    title: 'The playbook has no rollout to plan',
    explanation:
      'hlb plan shows what "rolling:" of a play, role or block would do, batch by batch. It does not look into include_tasks and include_role.',
  },
  'cli/no-plan': {
    title: 'hlb has no valid plan for the command',
    explanation:
      'Nothing was changed. The message gives the cause: a saved plan is missing or out of date, a restore needs the name of a backup, no reversible upgrade is open, or a value of a rollout cannot be evaluated.',
  },
  'cli/copied-playbook': {
    title: 'due.yml cannot be used as a copy',
    explanation:
      'A copy keeps the checks and internal steps of the release that made it, so "hlb plan" would miss what later releases find. Put your own checks into a file of tasks, and name it in the setting "plan_checks".',
  },
  'cli/nothing-to-ask': {
    title: 'The inventory has no host to ask',
    explanation: '"hlb inventory --graph" shows all hosts and groups.',
  },
  'cli/unknown-play': {
    title: 'No play of a playbook is for a host',
    explanation:
      'hlb vars with --playbook shows the variables of a host in the first play that it is in. No "hosts:" matches this one.',
  },
  'cli/several-places': {
    title: 'Several plays or tasks could be meant',
    explanation:
      'hlb vars shows the variables at one place of a playbook. The message lists these places; --task selects one.',
  },
  'cli/unknown-variable': {
    title: 'Nothing defines a variable for a host',
    explanation:
      'hlb vars knows what an inventory, the files of variables beside it and -e define; --playbook adds those of a playbook, its roles and the files beside it. Facts and results are known when a play runs.',
  },
  'cli/user-name': {
    title: 'A name does not suit a user of the cluster',
    explanation:
      'hlb kubeconfig takes your name on this machine, unless --name gives another. It has no colon, because Kubernetes keeps such names for its components. --revoke takes a name from "hlb kubeconfig --list".',
  },
  'cli/no-api-server': {
    title: 'No API server answers',
    explanation:
      'hlb kubeconfig needs a control plane on which kubectl works with admin.conf, and an API server that this machine reaches. The message lists every attempt. If only ssh reaches the hosts, use --tunnel.',
  },
  'cli/no-certificate': {
    title: 'The cluster issued no certificate that it accepts',
    explanation:
      'hlb kubeconfig creates and approves a CertificateSigningRequest, which kube-controller-manager signs. A cluster with an external CA cannot do that. Nothing was written.',
  },
  'cli/access-remains': {
    title: 'A revocation has not ended all access of a name',
    explanation:
      'Kubernetes cannot revoke a certificate, so "hlb kubeconfig --revoke" deletes the bindings that hlb has created for the name. Your own bindings for that user, or for a group from --group, apply until the certificate expires or the CA is rotated.',
  },
  'cli/kubeconfig-file': {
    title: 'A kubeconfig has content that hlb must not replace',
    explanation:
      'hlb kubeconfig replaces only the entries that it wrote itself, and with --merge only those of the same cluster. It never changes a file that it cannot parse.',
  },
  'cli/tunnel-port': {
    title: 'The port of a tunnel cannot be opened',
    explanation:
      'Another program, such as an earlier tunnel, may listen there. Without a port, --tunnel takes a free one.',
  },
  'cli/unknown-name': {
    title: 'The reference does not know a name',
    explanation: '"hlb doc" without a name lists all modules, keywords, filters, tests, lookups and functions.',
  },
  'cli/no-folder': {
    title: 'There is no such folder',
    explanation: 'check --explain-unsupported takes a folder with playbooks, roles and inventories in it.',
  },
  'cli/unknown-code': {
    title: 'There is no such diagnostic',
    explanation: '"hlb explain" without a code lists all of them.',
  },
} as const satisfies CodeTable;

export type CliCode = keyof typeof cliCodes;
