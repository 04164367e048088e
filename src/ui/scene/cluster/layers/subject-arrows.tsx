/** Arrows for the wires that a lesson step names but the scene has no line for, such as one between two Pods. */
import { useDeferredValue } from 'react';
import { elbowBetween } from '../../../diagram/elbow.ts';
import { glide } from '../../../diagram/easing.ts';
import { bottomOf, centreOf, type Point, point, type Rect } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { subjectAttribute } from '../../../kit/subject.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import { subjectWires } from '../../../widgets/subjects/subject-keys.ts';
import { Trail } from '../../shapes/component.tsx';
import type { Story } from '../input/use-story.ts';
import { isNodeCard } from '../layout.ts';
import { hiddenPartBoxesOf, nodePartBoxOf, type Places, withoutRepeats } from '../model/anchors.ts';
import type { SceneTraffic } from '../model/services.ts';
import { cardsOfKey } from '../model/subjects.ts';
import { APISERVER, ETCD } from '../model/topology.ts';
import { serviceBoxOf } from './traffic.tsx';

/** Neighbours in a row are joined below, so that the arrow is long enough to see. */
function pathOf(from: Rect, to: Rect): readonly Point[] {
  if (Math.abs(from.y - to.y) > 8) return elbowBetween(from, to);
  const [a, b, y] = [centreOf(from).x, centreOf(to).x, bottomOf(from)];
  return [point(a, y), point(a, y + 22), point(b, y + 22), point(b, y)];
}

interface SubjectArrowsProps {
  readonly story: Story;
  readonly places: Places;
  readonly traffic: SceneTraffic;
}

export function SubjectArrows({ story, places: { layout, topology, tileOf }, traffic }: SubjectArrowsProps) {
  const { trace } = useSession();
  const frame = useAtPlayhead(() =>
    story()?.current.step.subjects?.some((key) => key.includes('~')) ? story() : undefined,
  );
  // Nodes report their tiles after rendering, so after a jump in time the arrows are placed once more.
  useDeferredValue(frame?.current);
  if (frame === undefined || frame.current.area) return null;
  const { step, unfolded } = frame.current;
  const cardOf = (key: string) => cardsOfKey({ trace, topology, layout }, key, step.standUs)[0] ?? '';
  const boxOf = (key: string): Rect | undefined => {
    const service = traffic.services.findIndex((one) => one.key === key);
    if (service >= 0) return serviceBoxOf(layout, service, traffic.balancer !== '');
    const card = cardOf(key);
    const box = layout.cards.get(card);
    if (box === undefined || !isNodeCard(card)) return box;
    if (key.startsWith('kube-proxy/')) return nodePartBoxOf(box, 'proxy');
    const hidden = hiddenPartBoxesOf(
      box,
      unfolded.hiddenParts.filter((part) => cardOf(part) === card),
    );
    return tileOf(card, key) ?? hidden.find(([part]) => part === key)?.[1] ?? box;
  };
  const hasLine = (a: string, b: string) =>
    [a, b].some((key) => key.startsWith('kubelet/') || cardOf(key) === APISERVER) ||
    [a, b].every((key) => topology.cardOf(key) === ETCD);
  return subjectWires(step.subjects ?? []).map(([a, b]) => {
    const [from, to] = [boxOf(a), boxOf(b)];
    const points = from && to && !hasLine(a, b) ? withoutRepeats(pathOf(from, to)) : [];
    return (
      points.length > 1 && (
        <g key={`${a}~${b}`} data-subject={subjectAttribute(`${a}~${b}`)}>
          <Trail route={routeThrough(points, 8)} share={glide(frame.progress, 0.3, 1)} colour="var(--now)" />
        </g>
      )
    );
  });
}
