/**
 * What happens when the static Pod of a control plane component starts: its image, command, flags and files
 * decide whether the component runs. etcd checks its flags and files itself.
 */
import { microTimeText } from '../../../kube/notation/time.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { OPTION_FLAGS } from '../../../scheduling/config/load.ts';
import type { FileSystem } from '../../os/files/file-system.ts';
import { openFileSystem, orUndefined } from '../../os/files/open.ts';
import { absolute, isWithin } from '../../os/files/paths.ts';
import { createStore } from '../../os/files/store.ts';
import {
  type ClusterAddresses,
  connectionErrorOf,
  NO_CONFIGURATION,
  readKubeconfig,
} from '../../os/kubeconfig-file.ts';
import { machineDiskOf, readAsGo, readOnlyView } from '../../os/machine-disk.ts';
import { stderr, stdout } from '../../os/program-steps.ts';
import type { Context } from '../../sim/part.ts';
import type { CriContainerSpec } from '../../wires/cri.ts';
import type { Inode } from '../../wires/files.ts';
import type { MachineDisk } from '../../wires/machine.ts';
import { type Flags, flagsOf, usageError } from './component-flags.ts';
import { ends, fails, ignoredSettings, type Program, server } from './program.ts';
import { executableMissing, type StartFailure } from './programs.ts';
import { readSchedulerOptions } from './scheduler-options.ts';
import type { Component, RuntimeState } from './types.ts';

/** One start of a component. */
interface Start {
  readonly flags: Flags;
  /** The flags that kubeadm wrote, which are what the component's model does. */
  readonly standard: Flags;
  /** The files that the container sees through its volumes, and those of its machine. */
  readonly files: FileSystem;
  readonly hostFiles: FileSystem;
  readonly addresses: ClusterAddresses;
  /** Formats a line of klog that is written so long after the start. */
  readonly klog: (severity: 'W' | 'E' | 'F', source: string, text: string, afterInUs?: number) => string;
}

const notice = (text: string) => stdout(`(Kube Orrery: ${text})`);

const exits = ({ klog }: Start, error: string, hint?: string): Program =>
  fails([
    ...stderr(klog('E', 'run.go:72', `"command failed" err=${JSON.stringify(error)}`)),
    ...(hint ? notice(hint) : []),
  ]);

/** The process runs, but has no effect on the cluster. */
const idles = (steps: Program['steps']): Program => server(steps, ends(0, 60_000));

function containerFiles(
  { mounts = [] }: CriContainerSpec,
  disk: MachineDisk,
  state: RuntimeState,
): FileSystem {
  const seen = new Map<string, string | Inode>();
  // The runtime's own disk has what FileOrCreate and DirectoryOrCreate have made.
  const entries = new Map([...state.disk, ...disk.image, ...disk.layer]);
  for (const { hostPath, containerPath } of mounts) {
    const [source, target] = [absolute(hostPath, '/'), absolute(containerPath, '/')];
    for (const [path, entry] of entries)
      if (entry !== null && isWithin(path, source)) seen.set(target + path.slice(source.length), entry);
  }
  return openFileSystem(createStore(seen));
}

/** Undefined until the machine's disk is in use. */
export function mountedMachineFiles(
  spec: CriContainerSpec,
  state: RuntimeState,
  context: Context,
): FileSystem | undefined {
  const disk = machineDiskOf(context, state.machine);
  return disk && containerFiles(spec, disk, state);
}

const NAMES_A_FILE = /(?:-file|-cafile|-certfile|-keyfile|-certificate|-client-key|-config|^config)$/;
const KUBECONFIG_FLAGS = ['kubeconfig', 'authentication-kubeconfig', 'authorization-kubeconfig'];

function missingFile(start: Start): Program | undefined {
  for (const [name, path] of start.flags) {
    const text = NAMES_A_FILE.test(name) && path !== '' ? readAsGo(start.files, path) : '';
    if (typeof text !== 'string') return exits(start, text.error);
  }
  return undefined;
}

/** kube-apiserver tries this long to reach etcd. */
const STORAGE_TIMEOUT_IN_US = 20_000_000;
const ETCD_CA = '/etc/kubernetes/pki/etcd/ca.crt';

function etcdError(url: string, { flags, files, hostFiles, addresses }: Start): string | undefined {
  const [, scheme, host = '', port = '443'] = /^(?:(\w+):\/\/)?([^:/]*)(?::([^/]*))?/.exec(url) ?? [];
  const address = addresses.machines.get(host) ?? (host === 'localhost' ? '127.0.0.1' : host);
  const isMember = address === '127.0.0.1' || [...addresses.machines.values()].includes(address);
  if (!isMember || port !== '2379')
    return `transport: Error while dialing: dial tcp ${address}:${port}: connect: connection refused`;
  if (scheme === 'http') return 'error reading server preface: EOF';
  const ca = orUndefined(() => files.read(flags.get('etcd-cafile') ?? '/'));
  if (ca !== (orUndefined(() => hostFiles.read(ETCD_CA)) ?? ca) || ca === undefined)
    return 'transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority';
  return flags.get('etcd-certfile')
    ? undefined
    : 'error reading server preface: remote error: tls: certificate required';
}

const REQUIRED_BY_APISERVER = {
  'etcd-servers': '--etcd-servers must be specified',
  'service-account-issuer': 'service-account-issuer is a required flag',
  'service-account-key-file':
    'either `--service-account-key-file` or `--service-account-signing-endpoint` must be set',
  'service-account-signing-key-file':
    '--service-account-signing-key-file and --service-account-issuer are required flags',
};
const AUTHORIZATION_MODES = new Set(['AlwaysAllow', 'AlwaysDeny', 'ABAC', 'Webhook', 'RBAC', 'Node']);

function apiserverFailure(start: Start): Program | undefined {
  const { flags, klog } = start;
  for (const [name, error] of Object.entries(REQUIRED_BY_APISERVER))
    if (!flags.get(name)) return exits(start, error);
  const mode = flags
    .get('authorization-mode')
    ?.split(',')
    .find((one) => !AUTHORIZATION_MODES.has(one));
  if (mode !== undefined) return exits(start, `authorization-mode "${mode}" is not a valid mode`);
  const [key = '', cert = ''] = [flags.get('etcd-keyfile'), flags.get('etcd-certfile')];
  if ((key === '') !== (cert === ''))
    return exits(start, `KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`);
  const urls = flags.get('etcd-servers')?.split(',') ?? [];
  const errors = urls.map((url) => etcdError(url, start));
  if (!errors.includes(undefined)) {
    const warnings = urls.map((url, i) => {
      const text = `[core] grpc: addrConn.createTransport failed to connect to {Addr: "${url.replace(/^\w+:\/\//, '')}"}. Err: connection error: desc = "${errors[i]}"`;
      return klog('W', 'logging.go:55', text);
    });
    const fatal = 'Error creating leases: error creating storage factory: context deadline exceeded';
    const last = stderr(klog('F', 'instance.go:233', fatal, STORAGE_TIMEOUT_IN_US));
    return fails([...stderr(...warnings), { do: 'sleep', inUs: STORAGE_TIMEOUT_IN_US }, ...last], 255);
  }
  const port = flags.get('secure-port') ?? '6443';
  if (port !== '6443')
    return idles(notice(`kube-apiserver listens on port ${port}, but its clients connect to 6443`));
  const missing = ['client-ca-file', 'tls-cert-file', 'tls-private-key-file'].find(
    (name) => !flags.get(name),
  );
  return missing === undefined
    ? undefined
    : idles(notice(`without --${missing}, kube-apiserver and its clients do not trust each other`));
}

/** kube-scheduler and kube-controller-manager. */
function clientFailure(name: string, start: Start): Program | undefined {
  const { flags, files, addresses, klog } = start;
  if (!flags.get('kubeconfig')) return exits(start, NO_CONFIGURATION);
  if (flags.get('allocate-node-cidrs') === 'true' && !flags.get('cluster-cidr'))
    return exits(start, 'failed to parse cidr value:"" with error:invalid CIDR address: ');
  for (const flag of KUBECONFIG_FLAGS) {
    const path = flags.get(flag);
    const found = path ? readKubeconfig(files, path) : undefined;
    if (found === undefined) continue;
    if ('error' in found) return exits(start, found.error);
    const error = flag === 'kubeconfig' ? connectionErrorOf(found.server, addresses) : undefined;
    if (error === undefined) continue;
    const lease = `${found.server}/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${name}?timeout=5s`;
    const text = `"Error retrieving lease lock" err=${JSON.stringify(`Get "${lease}": ${error}`)}`;
    return idles(stderr(klog('E', 'leaderelection.go:452', text)));
  }
  return undefined;
}

/** The flags that differ from kubeadm's, other than those that are checked here. */
function ineffectiveFlags({ flags, standard }: Start): readonly string[] {
  const isChecked = (name: string) =>
    name === 'etcd-servers' ||
    (flags.has(name) && standard.has(name) && (NAMES_A_FILE.test(name) || KUBECONFIG_FLAGS.includes(name)));
  return [...new Set([...flags.keys(), ...standard.keys()])].filter(
    (name) => flags.get(name) !== standard.get(name) && !isChecked(name),
  );
}

function running(part: PartId, ignored: readonly string[] = []): Program {
  const steps = [
    ...stdout(`(Kube Orrery shows what ${part} does on its map and in its trace; its log is left out)`),
    ...ignored.flatMap((flag) => notice(`changing --${flag} is not simulated, and has no effect`)),
  ];
  return { steps, onTerm: null, shell: null, part };
}

function schedulerProgram(part: PartId, start: Start): Program {
  const loaded = readSchedulerOptions(start.flags, start.files);
  if ('error' in loaded) return exits(start, loaded.error, loaded.notice);
  const { options, kubeconfig, ignored } = loaded;
  if (kubeconfig === '' && start.flags.get('kubeconfig'))
    return exits(
      start,
      NO_CONFIGURATION,
      'with --config, kube-scheduler ignores --kubeconfig; set clientConnection.kubeconfig in the file',
    );
  const flags = new Map(start.flags).set('kubeconfig', kubeconfig);
  const program = running(
    part,
    ineffectiveFlags(start).filter((flag) => !OPTION_FLAGS.includes(flag)),
  );
  const steps = [...program.steps, ...ignoredSettings('kube-scheduler', ignored)];
  return clientFailure('kube-scheduler', { ...start, flags }) ?? { ...program, steps, options };
}

/** `registry.k8s.io/etcd:3.6.8-0` gives `etcd`. */
export const imageNameOf = (image: string): string =>
  (image.split('/').pop() ?? '').replace(/(?:-amd64)?(?:[:@].*)?$/, '');

/** Undefined if the container runs something other than the component. */
export function componentProgram(
  { part, command, addresses }: Component,
  spec: CriContainerSpec,
  state: RuntimeState,
  context: Context,
): Program | StartFailure | undefined {
  const [name = ''] = command;
  const [program = '', ...args] = [...spec.command, ...spec.args];
  const isImage = imageNameOf(spec.image) === name;
  const isProgram = program === name || program === `/usr/local/bin/${name}`;
  if (isImage !== isProgram) return executableMissing(program);
  if (!isImage) return undefined;
  const disk = machineDiskOf(context, state.machine);
  if (name === 'etcd' || disk === undefined) return running(part);
  const start: Start = {
    flags: flagsOf(args),
    standard: flagsOf(command.slice(1)),
    files: containerFiles(spec, disk, state),
    hostFiles: readOnlyView(disk),
    addresses,
    klog: (severity, source, text, afterInUs = 0) => {
      const time = microTimeText(context.nowUs + afterInUs, context.epochSeconds);
      return `${severity}${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 26)}       1 ${source}] ${text}`;
    },
  };
  const early = usageError(name, args) ?? missingFile(start);
  if (early !== undefined) return early;
  if (name === 'kube-scheduler') return schedulerProgram(part, start);
  const failure = name === 'kube-apiserver' ? apiserverFailure(start) : clientFailure(name, start);
  return failure ?? running(part, ineffectiveFlags(start));
}
