import { join } from 'node:path';
import { z } from 'zod';
import { hashOf } from '../../host/content.ts';
import { parseGoJson } from '../../host/go-json.ts';
import { failure } from './problem.ts';
import { must, type Tools } from './tools.ts';

const Config = z.object({ architecture: z.string() });

/** Names that differ only in their punctuation get different files. */
const fileOf = (name: string): string =>
  `${name.replace(/@.*/, '').replaceAll(/[^\w.-]/g, '_')}-${hashOf('sha256', name).slice(0, 8)}.tar`;

/**
 * Saves an image as an OCI archive that carries its full name, which `ctr images import` then gives it.
 * https://github.com/containers/image/blob/main/docs/containers-transports.5.md
 */
export async function collectImage(tools: Tools, name: string, architecture: string): Promise<void> {
  const { folder } = tools;
  const { images } = folder.contents();
  const known = images.find((image) => image.name === name && image.architecture === architecture);
  if (known !== undefined && (await folder.isIntact([known.file]))) return;
  tools.say(`image ${name} for ${architecture}`);
  const path = `images/${architecture}/${fileOf(name)}`;
  await folder.withPartial(async (cwd) => {
    const skopeo = ['skopeo', '--override-os=linux', `--override-arch=${architecture}`, `--tmpdir=${cwd}`] as const;
    const copy = ['copy', '--quiet', '--retry-times=3', '--remove-signatures', '--dest-oci-accept-uncompressed-layers'];
    const call = {
      cwd,
      failed: `Cannot copy the image ${name} for ${architecture}`,
      help: 'Check the name. For a private registry, run "skopeo login" first',
    };
    // The path is relative, since skopeo ends it at the first colon.
    await must(tools, { ...call, argv: [...skopeo, ...copy, `docker://${name}`, `oci-archive:image.tar:${name}`] });
    // skopeo copies an image with a single architecture, whichever was asked for.
    const config = await must(tools, { ...call, argv: [...skopeo, 'inspect', '--config', 'oci-archive:image.tar'] });
    const found = Config.safeParse(parseGoJson(config)).data?.architecture ?? 'an unknown architecture';
    if (found !== architecture)
      throw failure(
        `Expected the image ${name} for ${architecture}, but its registry has it only for ${found}`,
        'Name an image that has this architecture',
      );
    folder.move(join(cwd, 'image.tar'), path);
  });
  const image = { name, architecture, file: await folder.stored(path) };
  folder.record({ images: [...images.filter((one) => one !== known), image] });
}
