/**
 * Static Pods: the kubelet reads them from files on its own disk and runs them whether or not there is an API server. Models config/common.go applyDefaults,
 * config/file.go and config/config.go.
 */
import { hashData, Hasher, hashToHex } from '../../../base/hashing/hash.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { parseManifest } from '../../../kube/manifest/manifest.ts';
import { microTimeText } from '../../../kube/notation/time.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { decodeReport } from '../../../kube/schema/validation/decode.ts';
import { validateCreate } from '../../../kube/schema/validation/validation.ts';
import { isObject } from '../../../kube/json/value.ts';
import { stateWith } from './draft.ts';
import { CONFIG_HASH, reconcileMirror, replaceMirrors } from './mirror-pods.ts';
import { addPod, removePod } from './pod-source.ts';
import type { Env, KubeletState, Manifest, Mirror } from './types.ts';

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
export function mirrorsOf(manifests: readonly Manifest[], env: Env): SortedMap<Mirror> {
  return SortedMap.from(
    manifests.map((manifest) => {
      const { uid = '', namespace, name } = podOf(manifest, env).metadata;
      return [`${namespace}/${name}`, { of: uid, pod: null, isAsked: false }] as const;
    }),
  );
}

/** What lies in the folder now. */
const manifestsNow = (state: KubeletState, { config }: Env): readonly Manifest[] =>
  state.manifests ?? config.manifests ?? [];

/** The next look at Pods that wait for the end of one with their name. */
const AGAIN_IN_US = 1_000_000;

/**
 * Runs what the node's manifests say; what runs already is left alone. A Pod whose file was changed is another one, and waits until the one before it is gone (pod_workers.go
 * allowStaticPodStart).
 */
export function runManifests(state: KubeletState, env: Env): KubeletState {
  let next = state;
  let isWaiting = false;
  for (const manifest of manifestsNow(state, env)) {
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

/** The Pod in a file; undefined when it is none that could run. Models config/common.go tryDecodeSinglePod and config.go filterInvalidPods. */
function podIn(text: string): Pod | undefined {
  const manifest = parseManifest(text);
  const value = 'documents' in manifest ? manifest.documents[0]?.value : undefined;
  if (value === undefined || value['apiVersion'] !== 'v1' || value['kind'] !== 'Pod') return undefined;
  if (!isObject(value['spec']) || decodeReport(value, 'v1', 'Pod').error !== undefined) return undefined;
  const pod = value as unknown as Pod;
  const whole = applyDefaults({ ...pod, metadata: { namespace: 'default', ...pod.metadata } });
  return validateCreate(whole).length === 0 ? pod : undefined;
}

/** A file was written (its text as JSON) or removed (`null`). One that cannot be read is passed over, as if it were not there. */
export function onManifestChange(state: KubeletState, file: string, data: string, env: Env): KubeletState {
  if (!state.mirrors) return state;
  const text = JSON.parse(data) as string | null;
  const before = manifestsNow(state, env);
  const pod = text === null ? undefined : podIn(text);
  const others = before.filter((manifest) => manifest.file !== file);
  const manifests = pod === undefined ? others : [...others, { file, pod }];
  const wanted = new Set(manifests.map((manifest) => podOf(manifest, env).metadata.uid));
  let next = replaceMirrors(stateWith(state, { manifests }), mirrorsOf(manifests, env), env);
  for (const manifest of before) {
    const old = podOf(manifest, env);
    if (!wanted.has(old.metadata.uid)) next = removePod(next, old, env);
  }
  // What the runtime runs already is known only after the first look.
  return next.agent.phase === 'booting' ? next : runManifests(next, env);
}
