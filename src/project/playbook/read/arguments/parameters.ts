import { z } from 'zod';
import { perObject } from '../../../../core/memo.ts';
import { metaOf, type Parameterized } from '../../../../modules/contract/arguments.ts';

/** Information about the parameters of a module, computed once for all its tasks. */
interface Parameters {
  /** Those that a task must give. */
  readonly required: readonly string[];
  /** Those that a task takes from a variable if it leaves them out. */
  readonly fromVariables: readonly { readonly name: string; readonly variable: string; readonly unless: unknown }[];
  /** True if there are rules that involve several parameters. */
  readonly haveRules: boolean;
}

export const parametersOf = ({ params }: Parameterized): Parameters => ofSchema(params);

const ofSchema = perObject((params: z.ZodObject): Parameters => {
  const fields = Object.entries(params.shape);
  return {
    required: fields.flatMap(([name, schema]) => (z.safeParse(schema, undefined).success ? [] : [name])),
    fromVariables: fields.flatMap(([name, schema]) => {
      const { variable, unless } = metaOf(schema) ?? {};
      return typeof variable === 'string' ? [{ name, variable, unless }] : [];
    }),
    haveRules: (params.def.checks ?? []).length > 0,
  };
});
