/** The directory on the host for the results of background tasks, one file per job. The same as Ansible's. */
export const jobsDirectory = '~/.ansible_async';
