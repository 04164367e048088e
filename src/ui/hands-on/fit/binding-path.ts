/** The way of the user's Binding: through kube-apiserver to etcd, and from there to the node's kubelet. */
import { isRejected, printedPodStatus } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { keyOf } from '../../../kube/json/value.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { firstMessage } from '../../trace/connections.ts';
import { etcdCallOf, requestBehind } from '../../cluster-model/objects/write-messages.ts';
import { allOf, type Evidence, inferred, observed, observedAll } from '../../../protocol/evidence.ts';
import { arrange, type Box, column, placeAt, row, SPACER } from '../../diagram/box.ts';
import type { Frame, Wire } from '../../diagram/frame.ts';
import { bottomOf, centreOf, type Point, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Field, RecordView, Tone } from '../../shapes/poses/pose.ts';
import { gateBox, GATES, isGate } from '../../shapes/control-plane/apiserver.ts';
import {
  centred,
  GROUND,
  icon,
  LARGE,
  MEDIUM,
  panelSurface,
  surface,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { titleBox } from '../../shapes/component.ts';
import type { IconName } from '../../shapes/icons.ts';
import { recordBox } from '../../shapes/records/record.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { nodeId } from '../../shapes/things/node.ts';

export type Admission = 'waiting' | 'admitted' | 'rejected';

export interface BindingView {
  readonly node: string;
  readonly tone: Tone;
  readonly binding: RecordView;
  readonly stored: RecordView;
  readonly arrows: Readonly<Record<'post' | 'store' | 'watch' | 'answer', Evidence>>;
  readonly words: Readonly<Record<'store' | 'watch' | 'scheduler' | 'answer', string>>;
}

const WIDTHS = { client: 160, gap: 84, plane: 250, gutter: 104 } as const;
export const PATH_WIDTH = WIDTHS.client + WIDTHS.gap + WIDTHS.plane + WIDTHS.gutter;
const SCALE = { ...MEDIUM, subject: 18, lettersMax: 12 };
/** Brings kubectl level with the gates. */
const CLIENT_DROP = 130;
const KUBELET_SIZE = 30;

export const admissionOf = (pod: Pod): Admission =>
  isRejected(pod) ? 'rejected' : pod.status?.startTime ? 'admitted' : 'waiting';

/** Undefined once the trace has dropped the Binding. */
function arrowsOf(pod: Pod, trace: TraceWindow, us: number): BindingView['arrows'] | undefined {
  const key = `pods/${keyOf(pod)}`;
  const bound = trace.objectHistory(key).find(({ object }) => {
    const version = object as Pod | null;
    return version?.metadata.uid === pod.metadata.uid && version?.spec.nodeName;
  });
  const post = bound && requestBehind(trace, key, bound.atUs);
  if (post === undefined) return undefined;
  const test = ({ role, subject }: HopEvent) => role === 'event' && subject === key;
  const event = firstMessage(
    trace,
    { from: [post.to], to: [`kubelet/${pod.spec.nodeName}`], test },
    post.atUs,
    us,
  );
  const next = inferred('next-step', [observed(post)]);
  return {
    post: observed(post),
    store: observed(etcdCallOf(trace, post) ?? post),
    watch: observedAll([event]) ?? next,
    answer: admissionOf(pod) === 'waiting' ? next : citePod(pod).evidence,
  };
}

export function bindingViewOf(
  pod: Pod,
  name: string,
  colour: string,
  { t, trace, us }: { readonly t: Translate; readonly trace: TraceWindow; readonly us: number },
): BindingView | undefined {
  const arrows = arrowsOf(pod, trace, us);
  if (arrows === undefined) return undefined;
  const node = pod.spec.nodeName ?? '';
  const tone = ({ waiting: 'plain', admitted: 'good', rejected: 'bad' } as const)[admissionOf(pod)];
  const record = (kind: string, evidence: Evidence, fields: readonly Field[]): RecordView => ({
    evidence,
    key: kind,
    kind,
    name,
    fullName: name,
    colour,
    fields,
    state: 'stored',
    role: 'subject',
    isOutdated: false,
    isFailing: false,
    notes: [],
    link: 'none',
    children: [],
  });
  const status = printedPodStatus(pod).status;
  return {
    node,
    tone,
    arrows,
    binding: record('Binding', arrows.post, [{ name: 'target', value: node, look: 'stamp' }]),
    stored: record('Pod', citePod(pod).evidence, [
      { name: 'nodeName', value: node, look: 'stamp' },
      { name: 'status', value: status, look: 'text', tone: tone === 'bad' ? tone : 'plain' },
    ]),
    words: {
      store: t('hands.path.store'),
      watch: t('hands.path.watch'),
      scheduler: t('hands.path.scheduler'),
      answer: `kubelet: ${t(`hands.path.${admissionOf(pod)}`)}`,
    },
  };
}

const panel = (id: IconName, name: string, isActive: boolean, content: Box): Box =>
  column(
    { id, gap: 10, padding: [12, id === 'client' ? 8 : 12], paint: panelSurface(isActive) },
    titleBox(id, name, isActive, SCALE),
    content,
  );

function planeBox({ binding, stored, words }: BindingView): Box {
  const gates = row({ id: 'gates', gap: 14, padding: [0, 8] }, ...GATES.map((id) => gateBox(id, 'good', 22)));
  return row(
    {},
    column(
      { width: WIDTHS.client },
      row({ height: CLIENT_DROP }),
      panel(
        'client',
        'kubectl',
        true,
        recordBox(binding, 'card', { ...SCALE, subject: 15, lettersMax: 9 }, 0),
      ),
    ),
    row({ width: WIDTHS.gap }),
    column(
      { width: WIDTHS.plane },
      panel('etcd', 'etcd', true, recordBox(stored, 'fields', SCALE, 0)),
      row({ height: 56 }),
      panel('apiserver', 'kube-apiserver', true, gates),
      row({ height: 20 }),
      panel('scheduler', 'kube-scheduler', false, word(words.scheduler, LARGE.label)),
    ),
    SPACER,
  );
}

/** Adds the path to a frame whose nodes start at `PATH_WIDTH`. */
export function withBindingPath(frame: Frame, view: BindingView): Frame {
  const { node, tone, stored, arrows, words } = view;
  const placed = arrange(planeBox(view), rect(2, 0, PATH_WIDTH - 2, frame.size.height));
  const rectOf = (id: string) => [...placed, ...frame.items].find((item) => item.id === id)?.rect as Rect;
  const [client, server, card] = [rectOf('client'), rectOf('apiserver'), rectOf(nodeId(node))];
  const hub = point(rightOf(server) - 50, centreOf(rectOf('gates')).y);
  const [turnX, kubelet] = [PATH_WIDTH - 46, point(card.x - 7, bottomOf(card) - 20)];
  const wire = (id: string, points: readonly Point[], evidence: Evidence): Wire => ({
    id,
    points,
    colour: stored.colour,
    width: 3.5,
    evidence,
  });
  const label = (id: string, index: number, verb: string, evidence: Evidence, at: Point) =>
    placeAt({ ...trailLabel(index, verb, stored.colour, MEDIUM, evidence), id }, at);
  const answer = { ...trailLabel(3, words.answer, TONES[tone], MEDIUM, arrows.answer), id: 'answer' };
  const badge = centred(
    {
      id: 'kubelet',
      width: KUBELET_SIZE,
      height: KUBELET_SIZE,
      paint: surface(TONES[tone], { radius: KUBELET_SIZE }),
    },
    icon('kubelet', 18, GROUND),
  );
  return {
    ...frame,
    items: [...frame.items, ...placed.filter((item) => !isGate(item))],
    wires: [
      {
        ...wire(
          'write',
          [point(rightOf(client), hub.y), hub, point(hub.x, bottomOf(rectOf('etcd')))],
          allOf(arrows.post, arrows.store),
        ),
        junction: hub,
      },
      {
        ...wire(
          'watch',
          [
            point(hub.x + 8, hub.y),
            point(turnX, hub.y),
            point(turnX, kubelet.y),
            point(kubelet.x - KUBELET_SIZE / 2, kubelet.y),
          ],
          arrows.watch,
        ),
        isDotted: true,
      },
    ],
    labels: [
      ...placed.filter(isGate),
      ...label('post', 0, 'POST', arrows.post, point(rightOf(client) + WIDTHS.gap / 2, hub.y + 26)),
      ...label('store', 1, words.store, arrows.store, point(hub.x - 52, server.y - 28)),
      ...label(
        'watched',
        2,
        words.watch,
        arrows.watch,
        point(rightOf(server) + 8, hub.y + (kubelet.y > hub.y ? -26 : 26)),
      ),
      ...placeAt(badge, kubelet),
      ...placeAt(answer, point(kubelet.x + KUBELET_SIZE / 2 + 2 + answer.width / 2, kubelet.y)),
    ],
  };
}
