import type { z } from 'zod';
import { BackupCluster } from '../../contents.ts';
import { ClusterModel } from '../../../model/settings/model.ts';
import { clusterCa } from '../../../model/certificate.ts';
import { etcdctlFunction } from '../../../control-plane/host/etcdctl.ts';
import { crictl } from '../../../../host/crictl.ts';
import { quote, quoteAll } from '../../../../host/quote.ts';
import { type Layout, packing } from '../../host/backup-archive.ts';
import { manifestQueryOf } from '../../../control-plane/host/control-plane.ts';
import { needsChecksum, needsRoom } from '../../../etcd/host/etcd-files.ts';
import { imageWithEtcdctl } from '../../../etcd/snapshot-tool.ts';
import { unitFileText } from '../../../../modules/lib/unit-file.ts';

export const ScheduleCluster = BackupCluster.extend(
  ClusterModel.pick({ backup_hook: true, backup_hours: true, backups_kept: true, defaulted: true }).shape,
);
type ScheduleCluster = z.output<typeof ScheduleCluster>;

export const [service, timer] = ['hlb-backup.service', 'hlb-backup.timer'];
/** Outside /etc/kubernetes, so that no backup contains the hook. */
export const scriptFolder = '/etc/hlb-backup';
export const recordFile = `${scriptFolder}/last-good`;
const [scriptFile, hookFile] = [`${scriptFolder}/backup.sh`, `${scriptFolder}/hook.sh`];
const backupFolder = '/var/backups/hlb';
/** Holds the backup before it is encrypted. systemd removes it however the service ends. */
const workFolder = '/var/lib/hlb/scheduled-backup';

/**
 * The file `.made` lists the backups of the timer in their order, and no other file is removed. Old ones go before the hook
 * runs, so that a hook that always fails does not fill the disk. The script outlives upgrades, so it reads etcd's image itself.
 */
const script = (
  cluster: ScheduleCluster,
  layout: Layout,
): string => String.raw`# Managed by hlb: changes are overwritten.
umask 077; export LC_ALL=C
[ "$(grep -c 'BEGIN CERTIFICATE' ${clusterCa})" = 1 ] ||
{ echo 'Expected one certificate in ${clusterCa}: a backup from a rotation of the CA cannot be restored' >&2; exit 1; }
${etcdctlFunction()}
w=${workFolder}
data=${quote(layout.data.onHost)} inside=${quote(layout.data.inPod)}/.hlb-scheduled.db
made=$data/.hlb-scheduled.db
trap 'rm -f -- "$made" "$made.part"' EXIT
trap 'exit 1' TERM
rm -rf "$w" && mkdir -p "$w" ${backupFolder} || exit
${needsRoom(4, '"$data/member/snap/db"', `"$data" "$w" ${backupFolder}`)}
began=$(date +%s)
file=${backupFolder}/scheduled-$(date -u +%Y%m%dT%H%M%SZ)-$(uname -n).tar.gz.age
# A member without a quorum would give a snapshot of old data.
e endpoint health && e --command-timeout=600s snapshot save "$inside" || exit
${needsChecksum('"$made"')}
# The images of etcd 3.5 check a database with etcdctl, and those from 3.6.5 on with etcdutl. The ones between cannot.
if grep -Eq 'image: .*${imageWithEtcdctl.source}' ${manifestQueryOf('etcd').path}; then ${crictl} exec "$c" etcdctl snapshot status "$inside" || exit
elif ${crictl} exec "$c" etcdutl version >/dev/null 2>&1; then ${crictl} exec "$c" etcdutl snapshot status "$inside" || exit; fi
mv -- "$made" "$w/etcd.db" || exit
${packing(workFolder, cluster, layout)}
age ${quoteAll(cluster.backup_recipients.flatMap((key) => ['-r', key]))} -o "$w/encrypted" "$w/backup.tar.gz" || exit
mv "$w/encrypted" ${backupFolder}/.part && sync ${backupFolder}/.part && mv ${backupFolder}/.part "$file" || exit
(cd ${backupFolder} && { grep -sx 'scheduled-[^/]*' .made | grep -vxF "$(basename "$file")"; basename "$file"; } >"$w/made" &&
head -n -${cluster.backups_kept} "$w/made" | xargs -r -d '\n' rm -f -- && tail -n ${cluster.backups_kept} "$w/made" >"$w/kept" && mv -fT "$w/kept" .made) || exit
sh -e ${hookFile} "$file" || { echo "backup_hook has failed for $file" >&2; exit 1; }
{ echo "$began $file"; cat "$w/files${clusterCa}"; } >${recordFile}.new && mv ${recordFile}.new ${recordFile}
`;

const serviceText = unitFileText({
  Unit: { Description: 'Encrypted backup of the Kubernetes cluster', After: 'kubelet.service' },
  Service: {
    Type: 'oneshot',
    // Gives the hook the HOME of root.
    User: 'root',
    ExecStart: `/bin/sh ${scriptFile}`,
    ExecStopPost: `/bin/rm -rf ${workFolder}`,
    TimeoutStartSec: '30min',
    Nice: '10',
  },
});

const timerText = ({ backup_hours: hours }: ScheduleCluster): string =>
  unitFileText({
    Unit: { Description: 'Schedule of the backups of the Kubernetes cluster' },
    Timer: {
      OnCalendar: `*-*-* ${hours === 24 ? '00' : `00/${hours}`}:00:00 UTC`,
      RandomizedDelaySec: '10min',
      Persistent: 'true',
    },
    Install: { WantedBy: 'timers.target' },
  });

export const timerFile = `/etc/systemd/system/${timer}`;

export const scheduleFiles = [
  { path: timerFile, mode: 0o644, text: timerText },
  { path: `/etc/systemd/system/${service}`, mode: 0o644, text: () => serviceText },
  { path: scriptFile, mode: 0o600, text: script },
  { path: hookFile, mode: 0o600, text: ({ backup_hook }: ScheduleCluster) => `${backup_hook}\n` },
];
