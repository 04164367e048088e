/** Where a networked program runs: the information about its container that its part is given. */
import type { PartId } from '../../../protocol/ids.ts';
import type { Resolver } from '../../../kube/resolver/lookup.ts';
import { parseImageReference } from '../../../kube/notation/image-reference.ts';
import type { Context } from '../../sim/part.ts';
import type { ProgramEnvironment } from '../../wires/program.ts';
import { type Files, readFile } from './files.ts';
import { addressOf, filesOf, imageOfContainer } from './container-env.ts';
import type { ContainerRecord, RuntimeState } from './types.ts';

/** The C library of the image; what is not built on Alpine has the GNU one. */
function resolverOf(state: RuntimeState, record: ContainerRecord): Resolver {
  const reference = parseImageReference(record.spec.image);
  if (typeof reference === 'string') return 'glibc';
  const isMusl = /alpine|musl/.test(`${reference.repository}:${reference.tag}`);
  return isMusl || imageOfContainer(state, record)?.isMusl === true ? 'musl' : 'glibc';
}

function nslookupOf(state: RuntimeState, record: ContainerRecord): Pick<ProgramEnvironment, 'nslookup'> {
  const { image } = record.spec;
  if (/busyboxplus|(^|\/)busybox:1\.(\d|1\d|2[0-8])\b/.test(image)) return { nslookup: 'busybox-1.28' };
  const isBusybox =
    imageOfContainer(state, record)?.shell === 'busybox' && !/netshoot|agnhost|dnsutils/.test(image);
  return isBusybox ? {} : { nslookup: 'bind' };
}

/** The files in arguments such as `--cacert FILE`, `--cacert=FILE` and `-d @FILE`. */
function filesNamedIn(argv: readonly string[], files: Files, cwd: string): Record<string, string> {
  const names = argv.slice(1).map((word) => word.replace(/^(--[\w-]+=|-d)?@?/, ''));
  return Object.fromEntries(
    names.flatMap((name) => {
      const text = readFile(files, name.startsWith('/') ? name : `${cwd.replace(/\/$/, '')}/${name}`);
      return text === undefined ? [] : [[name, text]];
    }),
  );
}

/** Undefined where the node has no network, or the container no sandbox. */
export function programLocationOf(
  state: RuntimeState,
  record: ContainerRecord,
  argv: readonly string[],
  context: Context,
): ProgramEnvironment | undefined {
  const sandbox = state.sandboxes.get(record.info.sandbox);
  if (state.kernel === '' || sandbox === undefined) return undefined;
  const files = filesOf(state, record);
  return {
    container: `${sandbox.namespace}/${sandbox.name}/${record.info.name}`,
    containerId: record.info.id,
    kernel: state.kernel,
    machine: state.machine,
    runtime: context.self,
    address: addressOf(sandbox),
    hostname: sandbox.names.hostname,
    argv,
    resolver: resolverOf(state, record),
    resolvConf: readFile(files, '/etc/resolv.conf') ?? '',
    hosts: readFile(files, '/etc/hosts') ?? '',
    ...(argv[0]?.endsWith('nslookup') && nslookupOf(state, record)),
    ...(argv[0]?.endsWith('curl') && { namedFiles: filesNamedIn(argv, files, record.spec.workingDir ?? '') }),
  };
}

/** A name for a part that nobody has: the same container of another Pod of this name may still be ending. */
export function freeId(
  { container, machine }: ProgramEnvironment,
  program: string,
  isTaken: (id: PartId) => boolean,
): PartId {
  const id = `process/${machine}/${container}${program === '' ? '' : `/${program}`}`;
  let free = id;
  for (let n = 2; isTaken(free); n += 1) free = `${id}~${n}`;
  return free;
}
