import { z } from 'zod';
import { required } from '../../../modules/contract/params.ts';
import { clusterParam, computed } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';
import { Finding, findingsOf } from '../../model/finding.ts';
import { BackupState } from '../advice.ts';
import { CoverageCluster, coverageWork } from '../coverage.ts';
import { LastBackup } from '../schedule.ts';

/** Sends nothing to the host. */
export default defineStep({
  name: 'backup_coverage',
  summary: 'Reports a cluster without a recent backup outside its control planes, or with a single key for its backups',
  params: z.strictObject({
    local: required(computed(BackupState.pick({ file: true, plain: true })), 'The `backup` of the survey'),
    schedules: required(
      computed(z.array(z.object({ last_good: LastBackup.optional() }))),
      'The results of `backup_schedule` of the control planes',
    ),
    cluster: clusterParam(CoverageCluster),
  }),
  returns: z.object({ findings: z.array(Finding).meta({ description: 'The warnings, for the module `due`' }) }),
  result: ({ cluster, local, schedules }, _seen, _plan, _done, _inputs, { host, now }) => {
    const scheduled = schedules.flatMap((one) => one.last_good ?? []);
    return {
      findings: [...findingsOf([() => coverageWork({ cluster, local, scheduled, now })], [{ node: { name: host } }])],
    };
  },
});
