/** curl and wget on the terminal's own machine. They are the programs that containers have. */
import { type Client, namedFilesOf } from '../../../os/clients/client.ts';
import { curl } from '../../../os/clients/curl.ts';
import type { IoRequest, IoResult } from '../../../os/clients/script.ts';
import { wget } from '../../../os/clients/wget.ts';
import { absolute } from '../../../os/files/paths.ts';
import type { ClientProgramConfig, ProgramResult } from '../../../wires/program.ts';
import { readLocalFile } from '../local-files.ts';
import { fail, print, sleep } from '../script.ts';
import type { Answer, Script, Shell, Step } from '../types.ts';

export const HTTP_CLIENTS: ReadonlyMap<string, Client> = new Map([
  ['curl', curl],
  ['wget', wget],
]);

const NO_DNS =
  'kube-orrery: the terminal is outside the cluster, and resolves only localhost. Use kubectl port-forward for a Service, and curl --resolve for an Ingress host.';

function placeOf(name: string, shell: Shell): ClientProgramConfig {
  const argv = [name, ...shell.words];
  return {
    does: 'call',
    argv,
    stdin: shell.files['-'] ?? '',
    namedFiles: namedFilesOf(argv, (path) => readLocalFile(shell, path)),
    resolver: 'glibc',
    resolvConf: '',
    hosts: '127.0.0.1\tlocalhost\n',
    address: '127.0.0.1',
    container: '',
    containerId: '',
    kernel: '',
    machine: '',
    runtime: '',
    hostname: '',
  };
}

function* carryOut(request: IoRequest, nowUs: number): Step<IoResult> {
  if (request.do === 'rest') return { heard: 'nothing', atUs: yield* sleep(request.inUs) };
  // There is no DNS server.
  if (request.do !== 'talk' || request.protocol !== 'tcp' || request.payload === null)
    return { heard: 'failed', why: 'ECONNREFUSED', atUs: nowUs };
  const answer = yield { ...request, do: 'connect', payload: request.payload };
  return (answer as Extract<Answer, { kind: 'connected' }>).result;
}

export function* httpClientProgram(name: string, client: Client, shell: Shell): Script {
  const { words: args, startedAtUs, cwd } = shell;
  const script = client({ place: placeOf(name, shell), args, startedAtUs }, 0, '');
  let step = script.next();
  while (step.done !== true) {
    const results: IoResult[] = [];
    for (const request of step.value) results.push(yield* carryOut(request, startedAtUs));
    step = script.next(results);
  }
  const { out, err, status, files } = step.value as ProgramResult;
  yield* print(err, 'stderr');
  if (/Could not resolve host|bad address/.test(err)) yield* print(NO_DNS, 'stderr');
  if (out !== '') yield { do: 'print', stream: 'stdout', text: out, isExact: true };
  if (files.length === 0) return status;
  const writes = files.map(([path, text]) => ({ path: absolute(path, cwd), text }));
  const { error } = (yield { do: 'write', files: writes }) as Extract<Answer, { kind: 'written' }>;
  return error === '' ? status : yield* fail(`${name}: ${error}`);
}
