/** The Federation layer's pictures. The map folds into one of their members. */
import type { Frame } from '../diagram/frame.ts';
import { encloses, inflate, overlaps, type Rect, rect, rightOf } from '../diagram/geometry.ts';
import type { Translate } from '../kit/i18n.ts';
import { cachedLayout, type Layout } from '../pictures/clip.ts';
import { federationClipOf } from '../pictures/federation/drawing.ts';
import { overviewAt } from '../pictures/federation/overview.ts';
import { clusterId } from '../pictures/federation/shapes.ts';
import { THUMBNAIL_ASPECT, thumbnailItems } from '../pictures/map/thumbnail.ts';
import type { FederationSource } from './federation-source.ts';
import type { Step } from './storylines/step.ts';

const MAP_WIDTHS = [180, 150, 120];
const MAP_MARGIN = 8;

/** The top right corner of a member's card, if its contents leave it free. */
function mapPlaceIn({ items }: Frame, id: string): Rect | undefined {
  const card = items.find((item) => item.id === id)?.rect;
  const contents = items.filter((item) => card && item.paint && item.id !== id && encloses(card, item.rect));
  return MAP_WIDTHS.flatMap((width) =>
    card
      ? rect(rightOf(card) - width - MAP_MARGIN, card.y + MAP_MARGIN, width, width / THUMBNAIL_ASPECT)
      : [],
  ).find((area) => !contents.some((item) => overlaps(item.rect, inflate(area, 4))));
}

/** After the last step, and without steps, all trails are shown together. `member` is the cluster on the map. */
export function federationLayoutOf(
  { trace, us, federation }: FederationSource,
  steps: readonly Step[],
  index: number,
  member: string,
  t: Translate,
): Layout {
  const startUs = steps[0]?.atUs ?? us;
  const overviewOf = (i: number) =>
    overviewAt(trace, i < 0 ? startUs : Math.min(us, steps[i]?.heldUs ?? us), federation, []);
  const [before, now] = [overviewOf(index < steps.length ? index - 1 : -1), overviewOf(index)];
  const [karmada = '', ...members] = federation.names;
  const actors: Partial<Record<string, readonly string[]>> = {
    divide: [`${karmada}:karmada-scheduler`],
    propagate: [`${karmada}:karmada-controller-manager`],
    run: members.map((name) => `${name}:kube-scheduler`),
  };
  const subjects = actors[steps[index]?.id ?? ''] ?? [];
  const firstTrail = index < steps.length ? index : 0;
  const { frameOn } = federationClipOf({ now, before, subjects, hasButtons: false, firstTrail }, t);
  return cachedLayout((canvas) => {
    const frame = frameOn(canvas);
    const maps = members.flatMap((name) => {
      const area = mapPlaceIn(frame, clusterId(name));
      return area ? { name, area } : [];
    });
    const own = member || (members[0] ?? '');
    const place =
      maps.find(({ name }) => name === own)?.area ??
      frame.items.find(({ id }) => id === clusterId(own))?.rect;
    const thumbnails = maps.flatMap(({ name, area }) => thumbnailItems(`${name} map`, clusterId(name), area));
    return { ...frame, items: [...frame.items, ...thumbnails], zoom: { level: 0, place } };
  });
}
