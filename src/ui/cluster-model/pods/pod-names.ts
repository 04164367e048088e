/** A Pod's name where its owner is not drawn. */
import { shortName } from '../../widgets/objects/short-name.ts';
import { addonPodNameOf } from './addon-name.ts';
import type { PodView } from './pod-view.ts';

type Pods = readonly [PodView, ...PodView[]];

const GENERATED_SUFFIX = /-([a-z0-9]{5})$/;
const SUFFIX_LETTERS_MIN = 3;
const STATIC_POD_OWNER = 'Node/';

/** Without its node's name. A component that does not fit loses `kube-` and `-manager` first. */
function staticPodNameOf({ name, owner }: Pods[0], letters: number): string {
  const own = name.replace(`-${owner.slice(STATIC_POD_OWNER.length)}`, '');
  return own.length > letters ? own.replace(/^kube-(.*?)(-manager)?$/, '$1') : own;
}

/** The app, and what tells its replicas apart, in at most `letters` letters. */
export function tileNameOf(pods: Pods, letters: number): readonly [name: string, suffix: string] {
  const [pod] = pods;
  const count = pods.length > 1 ? `×${pods.length}` : '';
  const known = pod.owner.startsWith(STATIC_POD_OWNER) ? staticPodNameOf(pod, letters) : addonPodNameOf(pod);
  const random = known || pod.owner === '' ? undefined : GENERATED_SUFFIX.exec(pod.name)?.[1];
  const name = known ?? (count || random ? pod.app.name : pod.name);
  const room = letters - name.length;
  const suffix = count || (random && room >= SUFFIX_LETTERS_MIN ? random.slice(-room) : '');
  return [shortName(name, letters - suffix.length), suffix];
}
