/** Filters of Ansible that hlb does not support, with the reason or an alternative. */
export const refusedFilters: ReadonlyMap<string, string> = new Map([
  ['vault', 'Templates do not encrypt; use "hlb vault encrypt-string"'],
  ['unvault', 'Templates do not decrypt; put the value into a vault file'],
  ['urlize', 'Templates of hosts have no use for links in HTML; write them out'],
]);

/** Lookups of Ansible that hlb does not support, with the reason or an alternative. */
export const refusedLookups: ReadonlyMap<string, string> = new Map([['config', 'hlb has no Ansible configuration']]);

/** Tests of Ansible that hlb does not support, with the reason or an alternative. */
export const refusedTests: ReadonlyMap<string, string> = new Map([
  ['vault_encrypted', 'Templates see only decrypted values'],
  ['vaulted_file', 'Templates do not look into vaults; "hlb vault view" does'],
]);
