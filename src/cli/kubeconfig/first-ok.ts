import { err, type Result } from '../../core/result.ts';

/** Returns the first success without waiting for the other attempts, or all errors in the order of the attempts. */
export function firstOk<T, E>(attempts: readonly Promise<Result<T, E>>[]): Promise<Result<T, readonly E[]>> {
  return new Promise((resolve, reject) => {
    const errors = attempts.map(async (attempt) => {
      const result = await attempt;
      if (!result.ok) return [result.error];
      resolve(result);
      return [];
    });
    Promise.all(errors).then((all) => resolve(err(all.flat())), reject);
  });
}
