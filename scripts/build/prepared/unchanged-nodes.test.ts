import { expect, test } from 'vitest';
import { decodeLayer } from '../../../src/base/graph/decode.ts';
import { encodeGraph } from '../../../src/base/graph/encode.ts';
import { unchangedPartOf } from './unchanged-nodes.ts';

interface State {
  readonly table: ReadonlyMap<string, readonly string[]>;
  readonly log: { readonly entries: number[] };
}

const state: State = { table: new Map([['key', ['a value'.repeat(50)]]]), log: { entries: [1] } };
const encoded = encodeGraph(state);

/** Encodes the base's root as a layer after `change`, and decodes that on an untouched base. */
function layerAfter(change: (used: State) => void) {
  const [used, base] = [decodeLayer(encoded), decodeLayer(encoded)];
  change(used.root as State);
  const layer = encodeGraph(
    [used.root],
    Number.POSITIVE_INFINITY,
    unchangedPartOf(used, decodeLayer(encoded)),
  );
  return { layer, before: base.root as State, after: (decodeLayer(layer, base).root as [State])[0] };
}

test('a layer only refers to what its base has', () => {
  const { layer, before, after } = layerAfter(() => undefined);
  expect(after).toBe(before);
  expect(layer.strings).toBe('[]');
});

test('a layer stores what was changed in place, and all that leads to it', () => {
  const { before, after } = layerAfter(({ log }) => log.entries.push(2));
  expect([before.log.entries, after.log.entries]).toEqual([[1], [1, 2]]);
  expect(after.table).toBe(before.table);
});
