import { readFile } from 'node:fs/promises';

/** Returns a file of a package with some code replaced. Fails if a new version of the package lacks that code. */
const edited = async (path, edits) => {
  let contents = await readFile(path, 'utf8');
  for (const [from, to] of edits) {
    const before = contents;
    contents = contents.replace(from, to);
    if (contents === before) throw new Error(`${path} no longer contains ${from}: see whether the edit is still needed`);
  }
  return { contents };
};

/** Removes parts of packages that hlb does not use, and makes ssh2 faster. test/ssh/bundled-ssh2.test.ts logs in with the result. */
export const trimmed = {
  name: 'trimmed',
  setup(on) {
    // zod includes its messages in 64 languages, 0.3 MB that Node would read at each start. hlb has its own messages.
    on.onLoad({ filter: /zod\/v4\/locales\/index\.js$/ }, () => ({ contents: "export { default as en } from './en.js';" }));
    // V8 creates a function that is assigned to a property in the old generation, from where it would keep each parsed value
    // alive until the next full collection.
    on.onLoad({ filter: /zod\/v4\/classic\/schemas\.js$/ }, ({ path }) =>
      edited(path, [[/payload\.addIssue = (\(issue\) => \{[^]*?\n {8}\});/, 'function addIssue(issue) { return ($1)(issue); } payload.addIssue = addIssue;']]),
    );
    // hlb does not use ssh2's HTTP agents, which would load Node's HTTP and TLS modules.
    on.onLoad({ filter: /ssh2\/lib\/http-agents\.js$/ }, () => ({ contents: 'module.exports = {};' }));
    // Nor does it use ssh2's server, key generator and SFTP client.
    on.onLoad({ filter: /ssh2\/lib\/(server|keygen|protocol\/SFTP)\.js$/ }, () => ({ contents: 'module.exports = {};' }));
    // ssh2 uses cpu-features to choose the fastest cipher, and node-ssh uses make-dir for downloads. hlb needs neither, and
    // loading them takes 5 ms at every start.
    on.onLoad({ filter: /(cpu-features\/lib|make-dir)\/index\.js$/ }, () => ({ contents: 'module.exports = () => undefined;' }));
    // Omit two exchanges of a login, because each message costs processor time on both sides:
    // - ssh2 asks whether the server accepts a public key before it signs. For a private key in memory, signing costs less
    //   than asking.
    // - After the login, ssh2 asks the server to prove that it has the private keys of all its host keys. hlb does not use the
    //   result. A keepalive takes the place of that request: until a session starts, sshd uses Nagle's algorithm, and would
    //   hold back its next message for the 40 ms of a delayed ACK.
    on.onLoad({ filter: /ssh2\/lib\/client\.js$/ }, ({ path }) =>
      edited(path, [
        ['proto.authPK(username, curAuth.key, keyAlgo);', 'this._protocol._handlers.USERAUTH_PK_OK(proto);'],
        [/hostKeysProve\(this, data, [^]*?\n {14}\}\);/, 'callbacks.push(noop); proto.ping();'],
      ]),
    );
    // Without those proofs, the host keys that the server lists need not be parsed.
    on.onLoad({ filter: /ssh2\/lib\/protocol\/handlers\.misc\.js$/ }, ({ path }) =>
      edited(path, [["case 'hostkeys-00@openssh.com': {", '$& data = []; break;']]),
    );
    on.onLoad({ filter: /ssh2\/lib\/protocol\/crypto\.js$/ }, ({ path }) =>
      edited(path, [
        // ssh2 starts a WebAssembly module with 16 MB of memory for one cipher, and does not use it if it has its native part.
        ['init: (() => {', 'init: binding ? Promise.resolve() : (() => {'],
        // Asking OpenSSL for the random padding of a packet takes four times as long as encrypting it. Ask for many at once.
        [/randomFillSync\(packet, /g, 'pad(packet, '],
        [
          'const FastBuffer =',
          `const padding = Buffer.alloc(4096);
          let paddingUsed = padding.length;
          function pad(packet, at, length) {
            if (paddingUsed + length > padding.length) {
              randomFillSync(padding);
              paddingUsed = 0;
            }
            for (let index = 0; index < length; index++) packet[at + index] = padding[paddingUsed++];
          }
          $&`,
        ],
      ]),
    );
    // OpenSSL 3 takes longer to read or write a key as DER or PEM than to compute with it. As JWK, Node passes the plain bytes.
    on.onLoad({ filter: /ssh2\/lib\/protocol\/kex\.js$/ }, ({ path }) =>
      edited(path, [
        ["generateKeyPairSync('x25519')", "generateKeyPairSync('x25519', { publicKeyEncoding: { format: 'jwk' } })"],
        [/const key = this\._keys\.publicKey\.export[^]*?header/, "return Buffer.from(this._keys.publicKey.x, 'base64url');"],
        [/const asnWriter = new Ber\.Writer\(\);\s+asnWriter\.startSequence\(\);\s+\/\/ algorithm[^]*?(?=return convertToMpint)/, ''],
        [
          /key: asnWriter\.buffer,\s+type: 'spki',\s+format: 'der',/,
          "key: { kty: 'OKP', crv: 'X25519', x: otherPublicKey.toString('base64url') }, format: 'jwk',",
        ],
      ]),
    );
    on.onLoad({ filter: /ssh2\/lib\/protocol\/keyParser\.js$/ }, ({ path }) =>
      edited(path, [
        [
          'return verify_(algo, data, pem, signature);',
          // The key follows its type and two lengths: https://www.rfc-editor.org/rfc/rfc8709#section-4
          `if (this.type !== 'ssh-ed25519') $&
          const x = this[SYM_PUB_SSH].toString('base64url', 4 + this.type.length + 4);
          return verify_(algo, data, { key: { kty: 'OKP', crv: 'Ed25519', x }, format: 'jwk' }, signature);`,
        ],
      ]),
    );
    // At every start, ssh2 signs and verifies a text to see whether Node has Ed25519. All supported versions have it.
    on.onLoad({ filter: /ssh2\/lib\/protocol\/constants\.js$/ }, ({ path }) =>
      edited(path, [['const eddsaSupported = ', '$& !crypto.getFips() || ']]),
    );
    // These files load parts of Node for features that hlb does not use: commander for subcommands that are programs, ssh2
    // for the agents of Windows and for sockets that it opens itself.
    on.onResolve({ filter: /^(node:)?(child_process|dns)$/ }, ({ importer }) =>
      /(commander\/lib\/command|ssh2\/lib\/(agent|client))\.js$/.test(importer)
        ? { path: 'nothing', namespace: 'unused' }
        : undefined,
    );
    on.onLoad({ filter: /./, namespace: 'unused' }, () => ({ contents: 'module.exports = {};' }));
    // npm builds the native part of ssh2 at installation, if possible. Load it from there.
    on.onResolve({ filter: /sshcrypto\.node$/ }, () => ({
      path: 'ssh2/lib/protocol/crypto/build/Release/sshcrypto.node',
      external: true,
    }));
  },
};

/** Turns the generators of a class into methods that add to the list `this.found`. */
const withoutGenerators = [
  [/^( *)\*(?=\w+\()/gm, '$1'],
  [/yield\* /g, ''],
  [/yield ([^;]+);/g, 'this.found.push($1);'],
];

/** Makes the parser of yaml faster. test/cli/bundled-yaml.test.ts compares its results with those of the package. */
export const fasterYaml = {
  name: 'faster-yaml',
  setup(on) {
    // Each token passes through up to ten nested generators. Only the outermost one of the parser remains.
    on.onLoad({ filter: /yaml\/browser\/dist\/parse\/lexer\.js$/ }, ({ path }) =>
      edited(path, [
        ...withoutGenerators,
        // The parser receives each token at once. yaml/loose.ts reads only the first tokens of a text, from the generator.
        [
          /lex\(source, incomplete = false\) \{([^]*?)next = this\.parseNext\(next\);/,
          `lexInto(found, source, incomplete) { this.found = found; $1 next = this.parseNext(next); }
          *lex(source, incomplete = false) { $1 { this.found = []; next = this.parseNext(next); yield* this.found; }`,
        ],
      ]),
    );
    on.onLoad({ filter: /yaml\/browser\/dist\/parse\/parser\.js$/ }, ({ path }) =>
      edited(path, [
        ...withoutGenerators,
        ['parse(source, incomplete = false) {', '*$& this.found = [];'],
        [
          /for \(const lexeme of this\.lexer\.lex\(source, incomplete\)\)\s+this\.next\(lexeme\);/,
          'this.lexer.lexInto({ push: (lexeme) => this.next(lexeme) }, source, incomplete);',
        ],
        [/if \(!incomplete\)\s+this\.end\(\);/, '$& yield* this.found;'],
      ]),
    );
    // Each plain scalar is compared with the patterns of ten types. One test shows that most of them are strings.
    on.onLoad({ filter: /yaml\/browser\/dist\/compose\/compose-scalar\.js$/ }, ({ path }) =>
      edited(path, [
        [
          /function findScalarTagByTest\(.*\) \{/,
          '$& if (!/^(?:$|[\\d+.~<-]|(?:null|true|false|yes|no|on|off|y|n)$$)/i.test(value)) return schema[SCALAR];',
        ],
      ]),
    );
    // Most scalars have one line and no escape. The package would still build their values character by character.
    on.onLoad({ filter: /yaml\/browser\/dist\/compose\/resolve-flow-scalar\.js$/ }, ({ path }) =>
      edited(path, [
        ['function unfoldLines(source) {', "$& if (!source.includes('\\n')) return source;"],
        ['function doubleQuotedValue(source, onError) {', '$& if (/^"[^\\\\\\n]*"$/.test(source)) return source.slice(1, -1);'],
      ]),
    );
    on.onLoad({ filter: /yaml\/browser\/dist\/nodes\/Collection\.js$/ }, ({ path }) =>
      edited(path, [[/Object\.defineProperty\(this, 'schema', \{[^}]*\}\)/, 'this.schema = schema']]),
    );
    // Defining a property takes longer than creating the rest of a node.
    on.onLoad({ filter: /yaml\/browser\/dist\/nodes\/(Node|Pair)\.js$/ }, ({ path }) =>
      edited(path, [[/Object\.defineProperty\(this, NODE_TYPE, \{ value: (\w+) \}\)/, 'this[NODE_TYPE] = $1']]),
    );
  },
};
