import { type Command, InvalidArgumentError } from 'commander';
import { isImageName } from '../../cluster/model/image-name.ts';
import type { System } from '../../system/system.ts';
import type { CollectOptions } from '../collect/collect.ts';
import { addInputOptions, addOutputOptions, collect, collectList, type End } from '../option-values.ts';
import { addReachOptions } from '../reach-options.ts';

export function addCollect(program: Command, system: System, end: End): void {
  const command = program
    .command('collect')
    .description('download the packages, images and files that an inventory needs, for hosts without internet');
  addInputOptions(command)
    .optionsGroup('Contents:')
    .option('-o, --output <folder>', 'the folder to fill or complete; default: the setting "offline_folder"')
    .option('--system <names>', 'such as debian-12-amd64,rocky-9-arm64; default: ask the hosts', collectList)
    .option('--kubernetes <versions>', 'such as v1.35.1,v1.36.2; default: the setting "kubernetes_version"', versions)
    .option(
      '--sources <system=file>',
      "a .list, .sources or .repo file instead of the distribution's public repositories; repeatable",
      collect,
    )
    .option('--package <names>', 'further packages of the distribution', packages)
    .option('--image <names>', 'further images, which every node gets', images);
  addReachOptions(addOutputOptions(command))
    .addHelpText(
      'after',
      [
        '',
        'This machine needs Linux, the internet, skopeo and curl; for Debian and Ubuntu apt-get and the keyring of the',
        'distribution; for the RHEL family dnf, createrepo_c and root. With --system, it connects to no host.',
        '',
        'Exit codes:',
        '  0 the folder is complete   2 a download failed   4 a host does not answer   5 bad input, or a program is missing',
        '',
        'Examples:',
        '  hlb collect -i inventory',
        '  hlb collect -i inventory --system ubuntu-24.04-amd64 --kubernetes v1.35.1,v1.36.2 -o /media/usb/offline',
      ].join('\n'),
    )
    .action(async (options: CollectOptions) => {
      const { collectFolder } = await import('../collect/collect.ts');
      end(await collectFolder(options, system));
    });
}

const listOf =
  (isValid: (one: string) => boolean, expected: string) =>
  (value: string, before: readonly string[] = []): readonly string[] => {
    const all = collectList(value, before);
    if (all.length > before.length && all.every(isValid)) return all;
    throw new InvalidArgumentError(expected);
  };

const versions = listOf((one) => /^v1\.\d+\.\d+$/.test(one), 'Expected versions such as v1.35.1.');
const packages = listOf((one) => /^\w[\w.+:=~*-]*$/.test(one), 'Expected names of packages, such as nfs-common.');
const images = listOf(isImageName, 'Expected names of images, such as docker.io/library/nginx:1.29.');
