/** Servers in containers are parts of the world: this begins them, tells them what they would find out by looking, and takes them away with their container. */
import type { Context } from '../../sim/part.ts';
import { POD_LINK } from '../../wires/netlink.ts';
import { PROGRAM_TIMERS, type ServerConfig, type Site } from '../../wires/program.ts';
import { draftOfRecord } from './draft.ts';
import { type Files, listDirectory, readFile } from './files.ts';
import { loadVolumeData } from './volume-data.ts';
import { freeId, programLocationOf } from './program-location.ts';
import { argvOf } from './programs.ts';
import { filesOf, imageOfContainer } from './container-env.ts';
import type { ContainerRecord, RuntimeState, Sandbox } from './types.ts';
import { memoryHeadroomOf } from './usage.ts';

/** Files that a server is told of; a site has few, and a model of one needs no more. */
const FILES_MAX = 200;

function collect(files: Files, path: string, into: Record<string, string>): void {
  for (const name of listDirectory(files, path)) {
    if (Object.keys(into).length >= FILES_MAX) return;
    const full = `${path === '/' ? '' : path}/${name}`;
    const text = readFile(files, full);
    if (text === undefined) collect(files, full, into);
    else into[full] = text;
  }
}

/** Folders from which a site shows files. */
function rootsOf(site: Site): readonly string[] {
  if (site.kind === 'files') return [site.root];
  if (site.kind !== 'nginx') return [];
  return site.servers.flatMap(({ common, locations }) => [
    common.root,
    ...locations.flatMap(({ rules, alias }) => [
      rules.root,
      ...(alias === undefined ? [] : [alias.replace(/\/$/, '')]),
    ]),
  ]);
}

/** What stands below the roots of its sites. */
function servedFiles(state: RuntimeState, record: ContainerRecord): Readonly<Record<string, string>> {
  const found: Record<string, string> = {};
  const roots = new Set([
    ...record.listening.flatMap(({ site }) => rootsOf(site)),
    ...(record.program?.whole?.reads ?? []),
  ]);
  for (const root of roots) collect(filesOf(state, record), root || '/', found);
  return found;
}

/** A container opened a port, or another one: its program is there for others from now on. */
export function exposeProgram(
  state: RuntimeState,
  record: ContainerRecord,
  context: Context,
): ContainerRecord {
  if (state.kernel === '' || record.listening.length === 0) return record;
  const { listening: listeners } = record;
  const files = servedFiles(state, record);
  if (record.process !== '') {
    context.stir(record.process, PROGRAM_TIMERS.changed, JSON.stringify({ listeners, files }));
    return record;
  }
  const argv = record.program?.whole?.argv ?? argvOf(record.spec, imageOfContainer(state, record));
  const place = programLocationOf(state, record, argv, context);
  if (place === undefined) return record;
  const taken = new Set([...state.containers.values()].map(({ process }) => process));
  const id = freeId(place, '', (known) => taken.has(known));
  const isGraceful = record.program?.isGraceful === true;
  const { cpuLimitInCores } = record.spec;
  const roomInBytes = memoryHeadroomOf(state, record);
  const data = loadVolumeData(state, record);
  const config: ServerConfig = {
    ...place,
    does: 'serve',
    listeners,
    files,
    isGraceful,
    ...(cpuLimitInCores === undefined ? {} : { cpuLimitInCores }),
    ...(roomInBytes === undefined ? {} : { roomInBytes }),
    ...(data === undefined ? {} : { data }),
  };
  const kind = record.program?.whole?.kind ?? 'process';
  context.launch({ id, kind, config, links: [{ peer: state.kernel, wire: 'syscall' }] });
  const shown = draftOfRecord(record);
  shown.process = id;
  return shown;
}

/** A file changed in a Pod: servers that show files are told. */
export function refreshPrograms(state: RuntimeState, podUid: string, context: Context): void {
  for (const record of state.containers.values())
    if (record.info.podUid === podUid && record.process !== '' && servesFiles(record))
      exposeProgram(state, record, context);
}

export const servesFiles = ({ listening, program }: ContainerRecord): boolean =>
  program?.whole !== undefined ||
  listening.some(({ site }) => site.kind === 'files' || site.kind === 'nginx');

/** What the network plugin does to the node: a veth pair on the bridge for a Pod, or none any more. */
export function linkPod(
  state: RuntimeState,
  { namespace, name, ip, portMappings }: Sandbox,
  verb: 'ADD' | 'DEL',
  context: Context,
): void {
  if (state.kernel === '' || ip === '') return;
  const ports = portMappings === undefined ? '' : ` ${JSON.stringify(portMappings)}`;
  context.stir(state.kernel, `${POD_LINK}/${ip}`, `${verb} ${namespace}/${name} ${ip}${ports}`);
}
