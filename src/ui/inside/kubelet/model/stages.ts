/** The five stages of starting a Pod, and how far the Pod has come in each. */
import type { Text } from '../../../../protocol/text.ts';
import { type Activity, activityNow, isRunning } from './activity.ts';
import { phasesOf, type PodScene, specOf, stateAt } from './pod-scene.ts';

export interface Stage {
  readonly id: 'source' | 'volumes' | 'sandbox' | 'image' | 'containers';
  readonly progress: 'ahead' | 'now' | 'done' | 'failed' | 'ended';
  readonly text: Text;
  /** A name, path or address. */
  readonly value: string;
}

const say = (name: string, params: Text['params'] = {}): Text => ({
  code: `xray.kubelet.stage.${name}`,
  params,
});

function source({ trace, us, row, kubelet, pod }: PodScene): Stage {
  const file = kubelet?.manifests.find((manifest) => manifest.pod === row.key)?.file;
  const isStatic =
    file !== undefined || pod?.metadata.annotations?.['kubernetes.io/config.source'] === 'file';
  if (!isStatic)
    return {
      id: 'source',
      progress: 'done',
      text: say('watch'),
      value: `nodeName: ${pod?.spec.nodeName ?? ''}`,
    };
  const hasMirror = trace.objectAt(`pods/${row.key}`, us) !== undefined;
  return {
    id: 'source',
    progress: 'done',
    text: say(hasMirror ? 'static' : 'staticNoMirror'),
    value: file?.split('/').at(-1) ?? '',
  };
}

/** The latest Warning event with this reason, for failures that appear nowhere in the Pod's status. */
function warning({ trace, us, row }: PodScene, reason: string): string | undefined {
  type Event = { reason?: string; message?: string; involvedObject?: { uid?: string } };
  return trace
    .objectsAt(us, `events/${row.key}.`)
    .map(({ object }) => object as Event)
    .findLast((event) => event.reason === reason && event.involvedObject?.uid === row.uid)?.message;
}

const mountError = (scene: PodScene) => (scene.row.isMounted ? undefined : warning(scene, 'FailedMount'));
const sandboxError = (scene: PodScene) =>
  scene.row.ip === undefined && scene.row.worker.startsWith('SyncPod')
    ? warning(scene, 'FailedCreatePodSandBox')
    : undefined;

export const isTokenVolume = (name: string): boolean => name.startsWith('kube-api-access');

function volumes(scene: PodScene): Stage {
  const { row, pod } = scene;
  const names = (pod?.spec.volumes ?? []).map(({ name }) => name);
  const own = names.filter((name) => !isTokenVolume(name));
  const base = {
    id: 'volumes',
    value: own.length > 0 || names.length === 0 ? own.join(', ') : 'kube-api-access',
  } as const;
  if (row.worker === 'Finished') return { ...base, progress: 'ended', text: say('unmounted') };
  if (row.isMounted) return { ...base, progress: 'done', text: say('mounted', { count: names.length }) };
  if (!row.worker.startsWith('SyncPod')) return { ...base, progress: 'ahead', text: say('notYet') };
  if (mountError(scene) !== undefined)
    return { ...base, progress: 'failed', text: say('word', { word: 'FailedMount' }) };
  return { ...base, progress: 'now', text: say('mounting') };
}

function sandbox(scene: PodScene): Stage {
  const base = { id: 'sandbox', value: '' } as const;
  const state = stateAt(phasesOf(scene), scene.us);
  if (state === 'Creating')
    return { ...base, progress: 'now', text: say('creating'), value: 'RunPodSandbox' };
  if (state === 'Networking') return { ...base, progress: 'now', text: say('cni'), value: 'CNI ADD' };
  if (state === 'Ready') {
    const isOnHost = scene.pod?.spec.hostNetwork === true;
    return {
      ...base,
      progress: 'done',
      text: say('ready'),
      value: isOnHost ? 'hostNetwork' : podIpOf(scene),
    };
  }
  if (sandboxError(scene) !== undefined) return { ...base, progress: 'failed', text: say('failed') };
  return state === ''
    ? { ...base, progress: 'ahead', text: say('notYet') }
    : { ...base, progress: 'ended', text: say('stopped') };
}

export const podIpOf = ({ runtime, row, now }: PodScene): string =>
  row.ip ??
  (now.presence === 'gone'
    ? undefined
    : runtime?.sandboxes.find(({ pod, state }) => pod === row.key && state === 'Ready')?.ip) ??
  '';

const IMAGE_ERRORS = new Set(['InvalidImageName', 'ErrImageNeverPull', 'ImageInspectError']);

function image(scene: PodScene, activities: readonly Activity[]): Stage {
  const { containers } = scene.row;
  const imageAt = (i: number) => specOf(scene, containers.at(i)?.name ?? '')?.image ?? '';
  const pulling = activities.findIndex(({ kind }) => kind === 'pulling');
  if (pulling >= 0) return { id: 'image', progress: 'now', text: say('pulling'), value: imageAt(pulling) };
  const failed = containers.findIndex(
    ({ state }, i) => activities[i]?.kind === 'pull-backoff' || IMAGE_ERRORS.has(state),
  );
  if (failed >= 0)
    return {
      id: 'image',
      progress: 'failed',
      text: say('word', { word: containers[failed]?.state ?? '' }),
      value: imageAt(failed),
    };
  const latest = activities.findLastIndex(({ kind }) => kind !== 'waiting');
  // Between the pull and CreateContainer, the container is waiting again.
  const wasPulled = scene.history.some(
    ({ atUs, row }) => atUs <= scene.us && row.containers.some(({ isPulling }) => isPulling),
  );
  const isDone = latest >= 0 || (wasPulled && scene.row.worker === 'SyncPod.StartingContainers');
  return {
    id: 'image',
    progress: isDone ? 'done' : 'ahead',
    text: say(isDone ? 'present' : 'notYet'),
    value: imageAt(Math.max(0, latest)),
  };
}

function containersStage({ row }: PodScene, activities: readonly Activity[]): Stage {
  const all = row.containers
    .map((container, i) => ({ ...container, activity: activities[i] as Activity }))
    .filter(({ kind }) => kind !== 'ephemeral');
  const stage = (progress: Stage['progress'], text: Text, of: readonly { name: string }[]): Stage => ({
    id: 'containers',
    progress,
    text,
    value: of.map(({ name }) => name).join(', '),
  });
  const where = (...kinds: Activity['kind'][]) => all.filter(({ activity }) => kinds.includes(activity.kind));
  const lasting = all.filter(({ kind }) => kind !== 'init');
  const running = lasting.filter(({ activity }) => isRunning(activity));
  if (where('stopping', 'pre-stop').length > 0)
    return stage('now', say('stopping'), where('stopping', 'pre-stop'));
  if (row.worker !== 'Admitting' && !row.worker.startsWith('SyncPod'))
    return stage('ended', say('stopped'), lasting);
  if (where('backoff').length > 0)
    return stage('failed', say('word', { word: 'CrashLoopBackOff' }), where('backoff'));
  if (where('exited').length > 0)
    return stage(where('exited').some(({ exit }) => exit) ? 'failed' : 'now', say('exited'), where('exited'));
  const failed = where('error').filter(({ state }) => !IMAGE_ERRORS.has(state));
  if (failed.length > 0) return stage('failed', say('failed'), failed);
  if (where('running').length > 0) return stage('now', say('init'), where('running'));
  if (where('starting').length > 0) return stage('now', say('starting'), where('starting'));
  if (running.length === 0) return stage('ahead', say('notYet'), lasting);
  const text = say('running', { count: running.length, all: lasting.length });
  return stage(running.length === lasting.length ? 'done' : 'now', text, running);
}

export function stagesOf(scene: PodScene): readonly Stage[] {
  const activities = scene.row.containers.map(({ name }) => activityNow(scene, name));
  return [
    source(scene),
    volumes(scene),
    sandbox(scene),
    image(scene, activities),
    containersStage(scene, activities),
  ];
}

/** The kubelet's own words for what holds the Pod up; empty if nothing does. */
export function problemOf(scene: PodScene): string {
  const { row } = scene;
  if (row.message !== undefined) return row.message;
  if (!row.worker.startsWith('SyncPod')) return '';
  // The timeline already shows all that a CrashLoopBackOff message says.
  const waiting = row.containers.find(
    ({ message, state }) => message !== undefined && !['CrashLoopBackOff', 'Running'].includes(state),
  );
  return waiting?.message ?? mountError(scene) ?? sandboxError(scene) ?? '';
}
