/** A Service's EndpointSlice, below the Service in etcd. */
import { column, firstFitting, row } from '../../../diagram/box.ts';
import { bold, code, inkOf } from '../../../shapes/basics.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { recordShape } from '../../../shapes/things/record.ts';
import { CARD_PADDING, type Layout } from './layout.ts';
import { fittedCode, smaller } from './pieces.ts';
import type { ManifestView } from './read-view.ts';
import { spansOf } from './timing.ts';

export function drawSlice(sketch: Sketch, view: ManifestView, { slice: at, size }: Layout): void {
  const { slice, colour } = view;
  if (slice === undefined || at === undefined) return;
  const { key, addresses, evidence } = slice;
  const [name, room] = [key.split('/').at(-1) ?? '', at.width - 2 * CARD_PADDING];
  const kind = bold('EndpointSlice', smaller(size, 0.9), 'var(--t2)');
  const fits = addresses.flatMap((_, n) => [0.9, 0.8, 0.7, 0.65].map((share) => [n, share] as const));
  const list = firstFitting(fits, { width: room }, ([folded, share]) =>
    row(
      { gap: 16 },
      ...addresses.slice(0, addresses.length - folded).map((one) => code(one, smaller(size, share))),
      folded > 0 && bold(`+${folded}`, smaller(size, share), 'var(--t2)'),
    ),
  );
  sketch.fill(
    column(
      {
        ...recordShape(key, { colour, evidence }),
        target: { kind: 'record', id: key, label: `${name} (EndpointSlice), ${addresses.join(', ')}` },
        cue: spansOf(view).pods[1],
        padding: [0, CARD_PADDING],
        gap: 3,
        justify: 'centre',
      },
      row({ gap: 8 }, kind, fittedCode(name, smaller(size, 0.9), room - kind.width - 20, inkOf(colour))),
      list,
    ),
    at,
  );
}
