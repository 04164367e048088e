import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import type { DeclaredTag, ImageStoresView, TaggedImage } from '../../../protocol/images.ts';
import { buildIdOf, type Registry } from '../../os/declared-images/registry.ts';
import type { ImageHost, ImageStores, Tags } from '../../os/declared-images/stores.ts';
import type { TerminalSession, ViewState } from '../../../protocol/view-state.ts';
import type { Context, Delivery, Part } from '../../sim/part.ts';
import { uriOf } from '../../wires/http.ts';
import type { TerminalDisks } from '../../wires/machine.ts';
import { failExternalRequests, handleExternal } from './external-clients.ts';
import { fileVersionsOf } from './file-versions.ts';
import { sourceFilesOf } from './source-files.ts';
import type { KubectlState } from './state.ts';
import { forwardedPortsOf, localRoutesOf, type Session } from './terminal/state.ts';
import { handleInTerminal } from './terminal/terminal.ts';
import type { KubectlConfig } from './types.ts';

function handle(
  state: KubectlState,
  delivery: Delivery,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  const external = handleExternal(state, delivery, config, context);
  if (external !== undefined) return external;
  // The terminal's code is not loaded before its first line.
  const isUnused = state.sessions.size === 0 && delivery.kind !== 'action';
  const next = isUnused ? state : handleInTerminal(state, delivery, config, context);
  // External clients know only one cluster.
  if (delivery.kind !== 'reset' || delivery.peer !== config.apiserver) return next;
  return failExternalRequests(next, context);
}

function sessionViewOf(
  { jobs }: KubectlState,
  { id, line, running, machine, cwd, commands, history, downloadKey: key }: Session,
): TerminalSession {
  const own = [...jobs.values()].filter(({ session }) => session === id);
  const ask = own.findLast(({ pending }) => pending !== null)?.pending?.ask;
  const editor = own.find((job) => job.editor !== null)?.editor;
  const waitsFor = ask ? `${ask.method} ${uriOf({ path: ask.path, query: ask.query ?? [] })}` : '';
  const url = own.find((job) => job.download !== undefined)?.download?.url;
  const download = url !== undefined && key !== undefined && { download: { url, key } };
  return {
    id,
    line,
    waitsFor,
    running,
    machine,
    cwd,
    commands,
    history,
    ...(editor && { editor }),
    ...download,
  };
}

function portsViewOf(state: KubectlState) {
  const { jobs, browserOpenings } = state;
  const forwards = [...jobs.values()].flatMap(forwardedPortsOf);
  const localPorts = localRoutesOf(state).map(({ localPort, via, name }) => ({ localPort, via, name }));
  return {
    ...(forwards.length > 0 && { forwards }),
    ...(localPorts.length > 0 && { localPorts }),
    ...(browserOpenings !== undefined && { browserOpenings }),
  };
}
const taggedIn = (tags: Tags): readonly TaggedImage[] =>
  [...tags].map(([name, { summary, builtAtUs }]) => ({
    name,
    image: summary,
    ...(builtAtUs !== undefined && { builtAtUs }),
  }));

const declaredTagsIn = memoizeByIdentity((registry: Registry): readonly DeclaredTag[] =>
  [...registry].flatMap(([key, { tags }]) =>
    [...tags].map(([tag, build]) => ({ name: `${key}:${tag}`, id: buildIdOf(key, build) })),
  ),
);

const imagesViewOf = memoizeByIdentity(
  ({ computer, registry }: ImageStores): ImageStoresView => ({
    computer: taggedIn(computer),
    registry: taggedIn(registry),
  }),
);

const recordsViewOf = ({ manifests, notices }: KubectlState) => ({
  ...(manifests && { manifests }),
  ...(notices && { notices }),
});

function localClusterViewOf({ localClusters }: KubectlState) {
  const cluster = localClusters?.at(-1);
  return cluster && { localCluster: { tool: cluster.tool, name: cluster.name } };
}

const imagesOn = ({ images, registry }: ImageHost = {}) => ({
  ...(images && { images: imagesViewOf(images) }),
  ...(registry && { declaredImages: declaredTagsIn(registry) }),
});

function viewStateOf(config: KubectlConfig, state: KubectlState): ViewState {
  const sessions = [...state.sessions.values()].map((session) => sessionViewOf(state, session));
  for (const call of state.outside.values())
    sessions.push({ id: `#${call.request}`, line: call.command, waitsFor: call.uri, running: true });
  const files = Object.fromEntries([...state.disks].map(([machine, { listing }]) => [machine, listing]));
  const disk = state.disks.get('');
  const sourceFiles = sourceFilesOf(disk);
  const fileVersions = disk && fileVersionsOf(disk.layer);
  const waiting = sessions.find((session) => session.running && session.waitsFor !== '');
  return {
    id: config.id,
    kind: 'kubectl',
    title: 'kubectl',
    place: '',
    status: 'ready',
    waitingFor: waiting ? { code: 'waiting.answer', params: { request: waiting.waitsFor } } : null,
    badges: [],
    gauges: [],
    rows: [],
    charts: [],
    timers: [],
    detail: {
      kind: 'kubectl',
      sessions,
      files,
      ...(sourceFiles.length > 0 && { sourceFiles }),
      ...(fileVersions && { fileVersions }),
      ...(disk?.contextNamespace !== undefined && { contextNamespace: disk.contextNamespace }),
      ...portsViewOf(state),
      ...localClusterViewOf(state),
      ...imagesOn(disk),
      ...recordsViewOf(state),
      ...(config.contexts === undefined
        ? {}
        : { context: state.currentContext ?? config.contexts[0]?.name ?? '' }),
    },
  };
}

/** kubectl, a client of the world: what is typed becomes the requests that the real one sends, and its answers are printed as it prints them. */
export function createKubectl(config: KubectlConfig): Part<KubectlState> {
  return {
    id: config.id,
    kind: 'kubectl',
    title: 'kubectl',
    machine: '',
    start: (disks) => ({
      nextId: 1,
      discoveryUntilUs: 0,
      custom: [],
      sessions: new Map(),
      shells: new Map(),
      jobs: new Map(),
      disks: (disks as KubectlState['disks'] | undefined) ?? new Map(),
      lastShell: null,
      outside: new Map(),
    }),
    handle: (state, delivery, context) => handle(state, delivery, config, context),
    survive: ({ disks }): TerminalDisks => disks,
    viewState: (state) => viewStateOf(config, state),
  };
}
