why: the task only asks
params: { list: repos, use: dnf, update_cache: true }
host:
  - ask: { kind: command, argv: [dnf, -q, --refresh, repolist] }
    fact: { stdout: "repo id                               repo name\nextra                                 Extra things\n" }
result: { results: [{ repoid: extra, state: enabled }] }
