import { z } from 'zod';

const File = z.object({ path: z.string(), sha256: z.string() });

/** What one host gets from the offline folder. Paths begin at the folder. */
export const Selection = z.object({
  problems: z.array(z.string()).meta({ description: 'What the folder lacks for the host, and what is damaged' }),
  files: z
    .array(File.extend({ dest: z.string() }))
    .meta({ description: 'Packages and downloads; `dest` begins at /var/lib/hlb/offline' }),
  images: z.array(File.extend({ name: z.string() })).meta({ description: 'Images, with their archives' }),
  held_images: z.array(z.string()).meta({ description: 'All images in the folder, also those of other versions' }),
});
export type Selection = z.output<typeof Selection>;

export const nothingSelected: Selection = { problems: [], files: [], images: [], held_images: [] };
