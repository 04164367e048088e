/**
 * Static Pods: the kubelet reads them from files on its own disk and runs them whether or not there is an API server. Models config/common.go applyDefaults,
 * config/file.go and config/config.go.
 */
import { hashData, Hasher, hashToHex } from '../../../base/hashing/hash.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { microTimeText } from '../../../kube/notation/time.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { machineDiskOf } from '../../os/machine-disk.ts';
import { journalLine } from '../../sim/service-state.ts';
import { stateWith } from './draft.ts';
import { logError, logInfo } from './journal.ts';
import { readManifestFiles } from './manifest-files.ts';
import { CONFIG_HASH, reconcileMirror, replaceMirrors } from './mirror-pods.ts';
import { addPod, removePod } from './pod-source.ts';
import type { Env, KubeletConfig, KubeletState, Manifest, ManifestFiles, Mirror } from './types.ts';

const CONFIG_SEEN = 'kubernetes.io/config.seen';
const CONFIG_SOURCE = 'kubernetes.io/config.source';

/** A static Pod stays whatever is wrong with its node. */
const STAYS = { operator: 'Exists', effect: 'NoExecute' };

/** 128 bits that stand for a manifest on this node: a changed file is another Pod. */
function hashOf({ file, pod }: Manifest, node: string): string {
  return ['high', 'low']
    .map((half) => {
      const hasher = new Hasher();
      hashData(hasher, [half, node, file, pod]);
      return hashToHex(hasher.value());
    })
    .join('');
}

/** The Pod that a manifest means on this node. */
function podOf(manifest: Manifest, { config, context }: Env): Pod {
  const { metadata, spec, ...type } = applyDefaults(manifest.pod);
  const uid = hashOf(manifest, config.node);
  return {
    ...type,
    metadata: {
      ...metadata,
      name: `${metadata.name}-${config.node}`,
      namespace: metadata.namespace ?? 'default',
      uid,
      annotations: {
        ...metadata.annotations,
        [CONFIG_HASH]: uid,
        [CONFIG_SEEN]: microTimeText(context.nowUs, context.epochSeconds),
        [CONFIG_SOURCE]: 'file',
      },
    },
    spec: { ...spec, nodeName: config.node, tolerations: [...(spec.tolerations ?? []), STAYS] },
    status: { phase: 'Pending' },
  };
}

/** The mirrors that there are to be, by namespace/name. */
function mirrorsOf(manifests: readonly Manifest[], env: Env): SortedMap<Mirror> {
  return SortedMap.from(
    manifests.map((manifest) => {
      const { uid = '', namespace, name } = podOf(manifest, env).metadata;
      return [`${namespace}/${name}`, { of: uid, pod: null, isAsked: false }] as const;
    }),
  );
}

export const manifestsOf = (state: KubeletState, config: KubeletConfig): readonly Manifest[] =>
  state.manifestFiles?.manifests ?? config.manifests ?? [];

/** The next look at Pods that wait for the end of one with their name. */
const AGAIN_IN_US = 1_000_000;

/**
 * Runs what the node's manifests say; what runs already is left alone. A Pod whose file was changed is another one, and waits until the one before it is gone (pod_workers.go
 * allowStaticPodStart).
 */
export function runManifests(state: KubeletState, env: Env): KubeletState {
  let next = state;
  let isWaiting = false;
  for (const manifest of manifestsOf(state, env.config)) {
    const pod = podOf(manifest, env);
    const { uid = '', namespace, name } = pod.metadata;
    const key = `${namespace}/${name}`;
    if (next.pods.has(uid)) continue;
    if ([...next.pods.values()].some((worker) => worker.key === key)) isWaiting = true;
    else next = reconcileMirror(addPod(next, pod, env), key, env);
  }
  if (isWaiting) env.context.timer({ name: 'manifests', afterInUs: AGAIN_IN_US });
  return next;
}

const NO_FILES: ManifestFiles = { manifests: [], problems: [], isPathMissing: false };

/** Undefined while the machine has the files that it began with. */
function readFiles({ config, context }: Env): ManifestFiles | undefined {
  const { staticPodPath, machine, manifests = [] } = config;
  const disk = machineDiskOf(context, machine);
  if (disk === undefined) return undefined;
  return staticPodPath ? readManifestFiles(disk, staticPodPath, manifests) : NO_FILES;
}

export function initialStaticPods(env: Env): Pick<KubeletState, 'mirrors' | 'manifestFiles'> {
  const { staticPodPath: path, manifests } = env.config;
  if (path) logInfo(env, 'kubelet.go:397', 'Adding static pod path', { path });
  const manifestFiles = readFiles(env);
  if (manifestFiles === undefined) return manifests ? { mirrors: mirrorsOf(manifests, env) } : {};
  return { manifestFiles, mirrors: mirrorsOf(manifestFiles.manifests, env) };
}

/** `fileCheckFrequency` */
const FILE_CHECK_IN_US = 20_000_000;

/** Logs the files that cannot be used, at every check of the directory. */
export function logManifestProblems(state: KubeletState, env: Env): KubeletState {
  const { problems, isPathMissing } = state.manifestFiles ?? NO_FILES;
  if (problems.length === 0 && !isPathMissing) return state;
  const path = env.config.staticPodPath ?? '';
  if (isPathMissing)
    logError(env, 'file.go:104', 'Unable to read config path', {
      err: 'path does not exist, ignoring',
      path,
    });
  for (const { kind, file, message } of problems)
    if (kind === 'manifest')
      logError(env, 'file.go:187', 'Could not process manifest file', { err: message, path: file });
    else
      env.context.writeJournal(
        journalLine('notice', '', `${message} and ${file} define the same Pod; the kubelet uses the second`),
      );
  env.context.timer({
    name: 'manifest-problems',
    afterInUs: FILE_CHECK_IN_US,
    periodic: true,
    background: true,
  });
  return state;
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Reads the directory again. A file that cannot be read counts as missing, so its Pod ends. */
export function onFilesChanged(from: KubeletState, env: Env): KubeletState {
  const manifestFiles = env.config.staticPodPath ? readFiles(env) : undefined;
  const before = manifestsOf(from, env.config);
  if (
    manifestFiles === undefined ||
    isSame(manifestFiles, from.manifestFiles ?? { ...NO_FILES, manifests: before })
  )
    return from;
  const state = logManifestProblems(stateWith(from, { manifestFiles }), env);
  const { manifests } = manifestFiles;
  if (isSame(manifests, before)) return state;
  const wanted = new Set(manifests.map((manifest) => podOf(manifest, env).metadata.uid));
  let next = replaceMirrors(state, mirrorsOf(manifests, env), env);
  for (const manifest of before) {
    const old = podOf(manifest, env);
    if (!wanted.has(old.metadata.uid)) next = removePod(next, old, env);
  }
  // What the runtime runs already is known only after the first look.
  return next.agent.phase === 'booting' ? next : runManifests(next, env);
}
