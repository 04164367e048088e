/** The starting values of an item that the teacher adds. */
import type { Translate } from '../../kit/i18n.ts';
import { insideOf, layerOf, viewOf } from '../../session/canvas.ts';
import { lessonOf } from '../../session/place.ts';
import type { Session } from '../../session/session.ts';
import { allLessonCards } from '../../lesson-state/custom-lessons.ts';
import { partsAt, portableName } from '../../lesson-state/resolve-names.ts';
import type { PlaylistItem } from './playlist.ts';

/** The components that the editor offers, each with a cluster that has it. A file may name any other. */
export const COMPONENT_WORLDS: ReadonlyMap<string, string> = new Map([
  ['kube-apiserver', 'standard'],
  ['etcd', 'standard'],
  ['kube-scheduler', 'standard'],
  ['kube-controller-manager', 'standard'],
  ['kubelet', 'standard'],
  ['kube-proxy', 'standard'],
  ['kernel/node-1', 'standard'],
  ['runtimes', 'standard+runtimes'],
  ['coredns', 'standard+dns'],
  ['ingress', 'standard+dns+ingress'],
  ['prometheus', 'standard+prometheus'],
  ['elasticsearch', 'standard+dns+logs'],
  ['dashboard', 'standard+dashboard'],
]);

/** A new item starts from what is on screen, if that is of its kind. */
export function newItem(kind: PlaylistItem['kind'], session: Session, t: Translate): PlaylistItem {
  const { state } = session;
  const inside = insideOf(state);
  const part = partsAt(session, session.playhead.us).find(({ id }) => id === inside?.part);
  const common = { minutes: 3, notes: '' };
  switch (kind) {
    case 'lesson':
      return { kind, lesson: lessonOf(state) ?? allLessonCards()[0]?.id ?? '', from: '', to: '', ...common };
    case 'architecture':
      return { kind, architecture: viewOf(state) === 'architecture' ? layerOf(state) : 'tour', ...common };
    case 'component':
      return inside === undefined
        ? { kind, component: 'kube-apiserver', view: '', world: 'standard', caption: '', ...common }
        : {
            kind,
            component: part === undefined ? inside.part : portableName(part),
            view: inside.view,
            world: state.world,
            caption: '',
            ...common,
          };
    case 'slide':
      return { kind, slide: t('playlist.kind.slide'), caption: '', ...common, minutes: 1 };
  }
}
