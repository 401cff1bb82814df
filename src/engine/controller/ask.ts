import type { Answer, Outcome, Request } from '../../language/expr/api.ts';

/** Answers a request that only the controller can answer, such as a lookup. */
export type Answerer = (request: Request) => Promise<Answer>;

/** The answers for one evaluation. Each task gets new ones, since lookups are read again at each use. */
export interface Answers {
  readonly known: (request: Request) => Answer | undefined;
  readonly fetch: (requests: readonly Request[]) => Promise<void>;
}

/** Returns whether answering a request may write a file that a later lookup reads. */
export function mayWrite({ kind }: Request): boolean {
  return kind === 'pipe' || kind === 'password';
}

export function createAnswers(answerer: Answerer): Answers {
  const answers = new Map<string, Answer>();
  return {
    known: (request) => answers.get(JSON.stringify(request)),
    fetch: async (requests) => {
      const fetchOne = async (request: Request): Promise<void> => {
        answers.set(JSON.stringify(request), await answerer(request));
      };
      if (requests.some(mayWrite)) for (const request of requests) await fetchOne(request);
      else await Promise.all(requests.map(fetchOne));
    },
  };
}

/** Evaluates repeatedly and fetches the requested answers, until no request is left. */
export async function settle(evaluate: () => Outcome, answers: Answers): Promise<Exclude<Outcome, { kind: 'needs' }>> {
  for (;;) {
    const outcome = evaluate();
    if (outcome.kind !== 'needs') return outcome;
    await answers.fetch(outcome.requests);
  }
}
