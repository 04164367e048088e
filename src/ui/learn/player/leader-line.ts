/** The SVG path of the leader line from a card on the map to its callout. */
import type { Box } from './use-cards.ts';

/** From a plate's corners, which are round. */
const INSET_IN_PX = 24;
/** Before the plate the line turns up or down to it. */
const TURN_IN_PX = 11;

/** The path from a thing on the map to the plate at the map's right; empty where the thing is out of sight, or the line would run across another card. */
export function leaderLinePath(thing: Box, others: readonly Box[], map: Box, plate: Box): string {
  const x = thing.x + thing.width;
  const y = Math.round(thing.y + thing.height / 2);
  const right = map.x + map.width;
  const isSeen = x > map.x && x <= right && y > map.y && y < map.y + map.height;
  const isBlocked = others.some(
    (card) => card.x + card.width > x && card.y <= y && y <= card.y + card.height,
  );
  if (!isSeen || isBlocked || plate.x < right) return '';
  const toY = Math.min(plate.y + plate.height - INSET_IN_PX, Math.max(plate.y + INSET_IN_PX, y));
  return `M${x} ${y}H${plate.x - TURN_IN_PX}V${toY}H${plate.x}`;
}
