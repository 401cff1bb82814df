import { createConnection } from 'node:net';

/** The key types that ssh2 can sign with. Certificates and keys on security tokens (`sk-…`) are not among them. */
const plain = /^(ssh-ed25519|ssh-rsa|ssh-dss|ecdsa-sha2-nistp(256|384|521))$/;

/** The request for an agent's keys, and the first byte of the answer's content (draft-ietf-sshm-ssh-agent). */
const requestIdentities = Buffer.from([0, 0, 0, 1, 11]);
const identitiesAnswer = 12;
const patienceMs = 2000;

/** Returns the types of the agent's keys that only the system's ssh can use; empty if the agent does not answer. */
export async function keysBeyondSsh2(socket: string): Promise<readonly string[]> {
  const answer = await ask(socket);
  return typesIn(answer).filter((type) => !plain.test(type));
}

function ask(socket: string): Promise<Buffer> {
  return new Promise((resolve) => {
    let read = Buffer.alloc(0);
    const agent = createConnection(socket, () => agent.write(requestIdentities));
    const end = (): void => {
      agent.destroy();
      resolve(read);
    };
    agent.setTimeout(patienceMs, end);
    agent.on('error', end);
    agent.on('close', end);
    agent.on('data', (chunk: Buffer) => {
      read = Buffer.concat([read, chunk]);
      if (read.length >= 4 && read.length >= 4 + read.readUInt32BE(0)) end();
    });
  });
}

/**
 * Parses the agent's answer: its length, a type byte and a count, then a blob and a comment for each key. A blob starts
 * with the key type.
 */
export function typesIn(answer: Buffer): readonly string[] {
  if (answer.length < 9 || answer[4] !== identitiesAnswer) return [];
  const types: string[] = [];
  let at = 9;
  const text = (from: number): Buffer | undefined => {
    if (from + 4 > answer.length) return undefined;
    const end = from + 4 + answer.readUInt32BE(from);
    return end > answer.length ? undefined : answer.subarray(from + 4, end);
  };
  for (let left = answer.readUInt32BE(5); left > 0; left -= 1) {
    const blob = text(at);
    const type = text(at + 4);
    const comment = blob === undefined ? undefined : text(at + 4 + blob.length);
    if (blob === undefined || type === undefined || comment === undefined) break;
    types.push(type.toString('latin1'));
    at += 8 + blob.length + comment.length;
  }
  return types;
}
