/** In a list of groups, this one stands for the hosts of no other listed group. */
export const otherHosts = 'all';

/**
 * Gives each host to the first listed group that has it. The other hosts come last, unless the list has a place for them.
 * Groups without a host are left out.
 */
export function inGroups<Host, Group extends { readonly group: string }>(
  hosts: readonly Host[],
  listed: readonly Group[],
  groupsOf: (host: Host) => readonly string[],
): readonly { readonly group: string; readonly entry: Group | undefined; readonly hosts: readonly Host[] }[] {
  const names = [...new Set([...listed.map(({ group }) => group), otherHosts])];
  const chosen = hosts.map((host) => {
    const own = groupsOf(host);
    return names.find((name) => name !== otherHosts && own.includes(name)) ?? otherHosts;
  });
  return names
    .map((group) => ({
      group,
      entry: listed.find((one) => one.group === group),
      hosts: hosts.filter((_, at) => chosen[at] === group),
    }))
    .filter((one) => one.hosts.length > 0);
}
