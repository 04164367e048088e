import { type RefObject, useEffect, useState } from 'react';

/** A rectangle in pixels of the map. */
interface Box {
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

/** Where an element stands within `root`. */
const relativeBox = (root: DOMRect, element: Element): Box => {
  const { left, top, width, height } = element.getBoundingClientRect();
  return {
    x: Math.round(left - root.left),
    y: Math.round(top - root.top),
    width: Math.round(width),
    height: Math.round(height),
  };
};

/** The cards of a map as they stand within `root`. */
function measureCards(map: Element | null | undefined, root: DOMRect): readonly CardBox[] {
  const found = map?.querySelectorAll<HTMLElement>('[data-card][data-id]') ?? [];
  return [...found].map((card) => ({ id: card.dataset['id'] ?? '', ...relativeBox(root, card) }));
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
