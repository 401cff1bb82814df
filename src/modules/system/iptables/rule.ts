/** The parameters of a rule. */
export interface RuleSpec {
  readonly protocol: string | undefined;
  readonly source: string | undefined;
  readonly destination: string | undefined;
  readonly match: readonly string[];
  readonly tcp_flags: { readonly flags: readonly string[]; readonly flags_set: readonly string[] } | undefined;
  readonly jump: string | undefined;
  readonly gateway: string | undefined;
  readonly log_prefix: string | undefined;
  readonly log_level: string | undefined;
  readonly to_destination: string | undefined;
  readonly destination_ports: readonly string[];
  readonly to_source: string | undefined;
  readonly goto: string | undefined;
  readonly in_interface: string | undefined;
  readonly out_interface: string | undefined;
  readonly fragment: string | undefined;
  readonly set_counters: string | undefined;
  readonly source_port: string | undefined;
  readonly destination_port: string | undefined;
  readonly to_ports: string | undefined;
  readonly set_dscp_mark: string | undefined;
  readonly set_dscp_mark_class: string | undefined;
  readonly syn: 'ignore' | 'match' | 'negate';
  readonly comment: string | undefined;
  readonly ctstate: readonly string[];
  readonly src_range: string | undefined;
  readonly dst_range: string | undefined;
  readonly match_set: string | undefined;
  readonly match_set_flags: string | undefined;
  readonly limit: string | undefined;
  readonly limit_burst: string | undefined;
  readonly uid_owner: string | undefined;
  readonly gid_owner: string | undefined;
  readonly reject_with: string | undefined;
  readonly icmp_type: string | undefined;
}

/** Returns the words of an option. A leading `!` in the value negates it. */
function option(flag: string, value: string | undefined): readonly string[] {
  if (value === undefined) return [];
  return value.startsWith('!') ? ['!', flag, value.slice(1).trim()] : [flag, value];
}

function matching(spec: RuleSpec, name: string, words: readonly string[]): readonly string[] {
  return words.length === 0 ? [] : [...(spec.match.includes(name) ? [] : ['-m', name]), ...words];
}

/** Returns the words of a rule in the form that `iptables -C` compares. */
export function ruleWords(spec: RuleSpec, ipVersion: 'ipv4' | 'ipv6'): readonly string[] {
  const { tcp_flags: flags, src_range: src, dst_range: dst } = spec;
  const conntrack = spec.match.includes('state') && !spec.match.includes('conntrack');
  const states = spec.ctstate.join(',');
  return [
    ...option('-p', spec.protocol),
    ...option('-s', spec.source),
    ...option('-d', spec.destination),
    ...spec.match.flatMap((name) => ['-m', name]),
    ...(flags === undefined ? [] : ['--tcp-flags', flags.flags.join(','), flags.flags_set.join(',')]),
    ...option('-j', spec.jump),
    ...(spec.jump?.toLowerCase() === 'tee' ? option('--gateway', spec.gateway) : []),
    ...option('--log-prefix', spec.log_prefix),
    ...option('--log-level', spec.log_level),
    ...option('--to-destination', spec.to_destination),
    ...(spec.destination_ports.length === 0
      ? []
      : [
          ...(spec.match.includes('multiport') ? [] : ['-m', 'multiport']),
          '--dports',
          spec.destination_ports.join(','),
        ]),
    ...option('--to-source', spec.to_source),
    ...option('-g', spec.goto),
    ...option('-i', spec.in_interface),
    ...option('-o', spec.out_interface),
    ...option('-f', spec.fragment),
    ...option('-c', spec.set_counters),
    ...option('--source-port', spec.source_port),
    ...option('--destination-port', spec.destination_port),
    ...option('--to-ports', spec.to_ports),
    ...option('--set-dscp', spec.set_dscp_mark),
    ...option('--set-dscp-class', spec.set_dscp_mark_class),
    ...(spec.syn === 'ignore' ? [] : spec.syn === 'match' ? ['--syn'] : ['!', '--syn']),
    ...matching(spec, 'set', spec.match_set === undefined ? [] : setWords(spec.match_set, spec.match_set_flags)),
    ...(states === ''
      ? []
      : conntrack
        ? ['--state', states]
        : [...(spec.match.includes('conntrack') ? [] : ['-m', 'conntrack']), '--ctstate', states]),
    ...matching(spec, 'iprange', [...option('--src-range', src), ...option('--dst-range', dst)]),
    ...matching(spec, 'limit', [...option('--limit', spec.limit), ...option('--limit-burst', spec.limit_burst)]),
    ...matching(spec, 'owner', [...option('--uid-owner', spec.uid_owner), ...option('--gid-owner', spec.gid_owner)]),
    ...(spec.jump === undefined && spec.reject_with !== undefined ? ['-j', 'REJECT'] : []),
    ...option('--reject-with', spec.reject_with),
    ...option(ipVersion === 'ipv4' ? '--icmp-type' : '--icmpv6-type', spec.icmp_type),
    ...matching(spec, 'comment', option('--comment', spec.comment)),
  ];
}

function setWords(name: string, flags: string | undefined): readonly string[] {
  const [negated, set] = name.startsWith('!') ? [['!'], name.slice(1).trim()] : [[], name];
  return [...negated, '--match-set', set, flags ?? 'src'];
}
