export declare const withFasterFlatMap: (code: string) => string;
export declare const withFasterSpreads: (code: string) => string;
export declare const linked: (chunks: readonly (readonly [path: string, code: string])[], parts: readonly string[]) => string;
