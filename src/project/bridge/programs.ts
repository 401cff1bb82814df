/** The Python programs that run on a host. They need nothing but the standard library of Python 3.6. */

/**
 * `kept` returns the path of code with a given hash, in a folder that only this user can read and write. The home
 * directory is no such place: `become_user` may have none, and sudo may keep that of another user.
 */
const keeping = `
import hashlib, json, os, stat, sys
folder = '/var/tmp/.hlb-modules-%d' % os.geteuid()
def private():
    try:
        found = os.lstat(folder)
    except OSError:
        return None
    return stat.S_ISDIR(found.st_mode) and found.st_uid == os.geteuid() and not found.st_mode & 0o077
def kept(digest):
    path = os.path.join(folder, digest)
    try:
        if private() and stat.S_ISREG(os.lstat(path).st_mode):
            with open(path, 'rb') as file:
                return path if hashlib.sha256(file.read()).hexdigest() == digest else None
    except OSError:
        return None
`;

/** Takes the oldest minor version and a hash. Prints `kept`, `missing` or `unsafe`, and the path of Python. */
export const probe = `${keeping}
if sys.version_info < (3, int(sys.argv[1])):
    sys.exit(1)
print('kept' if kept(sys.argv[2]) else 'unsafe' if private() is False else 'missing', sys.executable)
`;

/**
 * Takes an archive and the name of a module in it. Without further words, AnsibleModule reads its arguments from stdin. A
 * module that starts itself again with another Python finds its code by the two globals.
 */
const start = `import sys
archive, name = sys.argv[1:]
del sys.argv[1:]
sys.path[:] = [archive] + [one for one in sys.path if one]
import runpy
runpy.run_module(name, dict(_module_fqn=name, _modlib_path=archive), '__main__', True)`;

/**
 * Reads a `Request` from stdin, runs the module, and prints its result as one line of JSON. Exits with 1 if the module has
 * failed. The output goes to files, since a daemon that the module starts would keep a pipe open.
 */
export const runner = `${keeping}
import base64, re, shlex, shutil, signal, subprocess, tempfile, time
def write(path, data, mode=0o600):
    with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode), 'wb') as file:
        file.write(data)
    return path
def store(digest, data, work):
    try:
        if private() is None:
            os.makedirs(folder, 0o700, True)
        if private():
            for name in os.listdir(folder):
                if os.lstat(os.path.join(folder, name)).st_mtime < time.time() - 30 * 86400:
                    os.remove(os.path.join(folder, name))
            path = os.path.join(folder, digest)
            os.rename(write('%s.%d' % (path, os.getpid()), data), path)
            return path
    except OSError:
        pass
    return write(os.path.join(work, 'code'), data)
def command(request, code, work):
    style, args = request['style'], dict(request['arguments'], _ansible_tmpdir=work + '/')
    if style == 'python':
        return [sys.executable, '-c', ${JSON.stringify(start)}, code, request['main']], json.dumps({'ANSIBLE_MODULE_ARGS': args})
    with open(code, 'rb') as file:
        data = file.read()
    text = json.dumps(args)
    if style == 'key-value':
        text = ''.join('%s=%s ' % (name, shlex.quote(str(value))) for name, value in args.items())
    if style == 'json-inside':
        data = data.replace(b'<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>', text.encode())
    words = [] if style == 'binary' else request.get('interpreter') or [sys.executable]
    words.append(write(os.path.join(work, 'module'), data, 0o700))
    if style != 'json-inside':
        words.append(write(os.path.join(work, 'arguments'), text.encode('utf-8', 'surrogateescape')))
    return words, ''
def result_in(text):
    for line in re.finditer(r'^\\s*(?=\\{)', text, re.M):
        try:
            return json.JSONDecoder().raw_decode(text, line.end())[0]
        except ValueError:
            pass
def message(one):
    return one.get('event', one).get('msg', '') if isinstance(one, dict) else str(one)
def run(request, work):
    code = store(request['hash'], base64.b64decode(request['code']), work) if 'code' in request else kept(request['hash'])
    if not code:
        return dict(failed=True, msg='The code of the module has just changed in %s. Run the task again' % folder)
    os.utime(code)
    words, given = command(request, code, work)
    with tempfile.TemporaryFile(dir=work) as out, tempfile.TemporaryFile(dir=work) as err:
        status = subprocess.run(words, input=given.encode(), stdout=out, stderr=err).returncode
        out.seek(0), err.seek(0)
        stdout, stderr = (one.read().decode('utf-8', 'surrogateescape') for one in (out, err))
    result = result_in(stdout)
    if result is None:
        said = (stderr.strip() or stdout.strip() or 'it printed nothing').splitlines()[-1]
        return dict(failed=True, msg='The module gave no result: ' + said, module_stdout=stdout, module_stderr=stderr, rc=status)
    for name in 'warnings', 'deprecations':
        listed = result.pop(name, None) or []
        if listed:
            result.setdefault('warnings', []).extend(map(message, listed if isinstance(listed, list) else [listed]))
    if 'exception' in result:
        result['exception'] = message(result['exception'])
    result['failed'] = bool(result.get('failed', result.get('rc', 0) not in (0, '0')))
    result['changed'] = bool(result.get('changed'))
    return {name: value for name, value in result.items() if name != 'invocation' and not name.startswith('_ansible_')}
signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
request = json.load(sys.stdin)
work = tempfile.mkdtemp(prefix='hlb-module-')
try:
    result = run(request, work)
except OSError as error:
    result = dict(failed=True, msg='The module did not start: %s' % error)
finally:
    shutil.rmtree(work, True)
print(json.dumps(result))
sys.exit(result['failed'])
`;
