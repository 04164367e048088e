import { type RefObject, useEffect, useState } from 'react';

/** A rectangle in pixels of the map. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A card of the map as it stands on the page now. */
export interface CardBox extends Box {
  /** `kube-apiserver`, `etcd`, `machine/node-1`. */
  readonly id: string;
}

/** Frames and notes lie behind the cards. */
const NO_CARDS = new Set(['control-plane', 'nodes', 'on-disk', 'pod-summary']);

/** Where an element stands within `root`. */
export const relativeBox = (root: DOMRect, element: Element): Box => {
  const { left, top, width, height } = element.getBoundingClientRect();
  return {
    x: Math.round(left - root.left),
    y: Math.round(top - root.top),
    width: Math.round(width),
    height: Math.round(height),
  };
};

/** The cards of a map as they stand within `root`. */
export function measureCards(map: Element | null | undefined, root: DOMRect): readonly CardBox[] {
  const found = map?.querySelectorAll<HTMLElement>('.react-flow__node[data-id]') ?? [];
  return [...found]
    .filter((card) => !NO_CARDS.has(card.dataset['id'] ?? ''))
    .map((card) => ({ id: card.dataset['id'] ?? '', ...relativeBox(root, card) }));
}

/** The cards of the map around `layer`, as long as `wanted`: they follow when the map is moved. */
export function useCardBoxes(layer: RefObject<HTMLElement | null>, wanted: boolean): readonly CardBox[] {
  const [cards, setCards] = useState<readonly CardBox[]>([]);
  useEffect(() => {
    if (!wanted) return undefined;
    let known = '';
    let frame = 0;
    const look = () => {
      const root = layer.current?.getBoundingClientRect() ?? new DOMRect();
      const boxes = measureCards(layer.current?.parentElement, root);
      const now = JSON.stringify(boxes);
      if (now !== known) setCards(boxes);
      known = now;
      frame = requestAnimationFrame(look);
    };
    look();
    return () => cancelAnimationFrame(frame);
  }, [layer, wanted]);
  return wanted ? cards : [];
}

/** The card that shows a thing: a part, a node, or a Pod on its node. */
export function findCard(
  layer: HTMLElement | null,
  cards: readonly CardBox[],
  lights: readonly string[],
): CardBox | undefined {
  for (const light of lights) {
    const kind = light.startsWith('etcd-') ? 'etcd' : (light.split('/')[0] ?? '');
    const machine = /^(?:kubelet|containerd|nodes|kube-proxy|kernel|network-agent)\/(.+)$/.exec(light)?.[1];
    const own = cards.find(
      (card) => card.id === light || card.id === kind || card.id === `machine/${machine}`,
    );
    if (own !== undefined) return own;
    const shown = layer?.parentElement?.querySelector(`[data-focus="${CSS.escape(light)}"]`);
    const id = shown?.closest<HTMLElement>('.react-flow__node')?.dataset['id'];
    const around = cards.find((card) => card.id === id);
    if (around !== undefined) return around;
  }
  return undefined;
}
