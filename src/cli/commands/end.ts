/** Receives the exit code of a command. */
export type End = (exitCode: number) => void;
