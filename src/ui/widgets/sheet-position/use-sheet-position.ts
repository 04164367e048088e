/** Keeps a sheet positioned where it covers the least of the map. */
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { type Box, bestSheetPosition, type SheetSurroundings } from './sheet-position.ts';
import { observeResize } from '../../kit/resize.ts';

const WIRE_STEP_IN_PX = 16;
/** While the camera moves the sheet stays: nothing may run along under a hand. */
const REST_IN_MS = 200;

/** What of the map lies around a sheet on it, in pixels from the map's corner. */
function measureSurroundings(map: HTMLElement, sheet: HTMLElement): SheetSurroundings {
  const origin = map.getBoundingClientRect();
  const boxOf = (element: Element): Box => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x - origin.x, y: y - origin.y, width, height };
  };
  const things = [...map.querySelectorAll('[data-focus]:not([data-focus^="hop:"])')];
  const wires = things.filter(isWire);
  const controls = [...(map.closest('main') ?? map).querySelectorAll('button:not([data-focus]), ul')].filter(
    (control) => !sheet.contains(control) && control.closest('[data-focus], .react-flow__viewport') === null,
  );
  const chosen = things.find((thing) => thing.getAttribute('aria-pressed') === 'true');
  const subject = chosen && cardOf(chosen);
  const cards = new Set(things.filter((thing) => !isWire(thing)).map(cardOf));
  return {
    room: { width: origin.width, height: origin.height },
    subject: subject === undefined ? null : boxOf(subject),
    cards: [...cards].filter((card) => card !== subject).map(boxOf),
    controls: controls.map(boxOf),
    wires: wires.flatMap((wire) => pointsOf(wire, origin)),
  };
}

/** A machine's card is more than the button with its name. */
const cardOf = (thing: Element): Element => thing.closest('.react-flow__node, [data-card][data-id]') ?? thing;

const isWire = (thing: Element): boolean => thing.matches('[data-focus^="edge:"]');

function pointsOf(wire: Element, origin: DOMRect): readonly { readonly x: number; readonly y: number }[] {
  const path = wire.querySelector('path');
  const toScreen = path?.getScreenCTM();
  if (path === null || toScreen === null || toScreen === undefined) return [];
  const length = path.getTotalLength();
  const count = Math.ceil((length * toScreen.a) / WIRE_STEP_IN_PX) + 1;
  return Array.from({ length: count }, (_, i) => {
    const point = path.getPointAtLength((length * i) / (count - 1 || 1)).matrixTransform(toScreen);
    return { x: point.x - origin.x, y: point.y - origin.y };
  });
}

/** Keeps a sheet on the map where it covers least: looks again when `key` changes, and when the map or the sheet gets another size. */
export function useSheetPosition(key: string): RefObject<HTMLElement | null> {
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const sheet = box.current;
    const map = sheet?.parentElement;
    if (!sheet || !map) return undefined;
    let frame = 0;
    const place = () => {
      const { width, height } = sheet.getBoundingClientRect();
      const { x, y } = bestSheetPosition({ width, height }, measureSurroundings(map, sheet));
      sheet.style.transform = `translate(${Math.round(x)}px, ${Math.round(y)}px)`;
    };
    let resting: ReturnType<typeof setTimeout> | undefined;
    const soon = () => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(place);
    };
    const whenAtRest = () => {
      clearTimeout(resting);
      resting = setTimeout(place, REST_IN_MS);
    };
    place();
    const stopResize = observeResize([sheet, map], soon);
    // The camera moves the cards under the sheet.
    const camera = new MutationObserver(whenAtRest);
    const view = map.querySelector('.react-flow__viewport');
    if (view !== null) camera.observe(view, { attributes: true, attributeFilter: ['style'] });
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(resting);
      stopResize();
      camera.disconnect();
    };
  }, [key]);
  return box;
}
