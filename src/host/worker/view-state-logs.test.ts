import { expect, test } from 'vitest';
import { ViewStateLogs } from './view-state-logs.ts';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import type { ViewState } from '../../protocol/view-state.ts';
import type { ViewStateAt } from '../../protocol/update.ts';
import { ViewStateTrack } from '../../ui/trace/view-state-track.ts';
import { sampleViewState } from '../../ui/session/testing/sample-view-states.ts';

const viewStateOf = (n: number): ViewState => ({
  ...sampleViewState('etcd-1', { kind: 'none' }),
  rows: [{ name: 'revision', value: String(n) }],
  badges: n % 3 === 0 ? [{ code: 'badge.leader' }] : [],
});

const revisionOf = (viewState: ViewState) => Number(viewState.rows[0]?.value);

test('faces are found at every instant, however old they are and however often the track was cut', () => {
  const roll = new WordStream(new Int32Array(streamSeed(3, 'faces')), 0);
  const logs = new ViewStateLogs();
  const track = new ViewStateTrack();
  let plain: ViewStateAt[] = [];
  let nowUs = 0;
  let n = 0;
  for (let round = 0; round < 40; round += 1) {
    for (let i = roll.between(1, 600); i > 0; i -= 1) {
      nowUs += roll.between(0, 2);
      n += 1;
      const viewState = viewStateOf(n);
      logs.add('etcd-1', nowUs, viewState);
      plain.push({ atUs: nowUs, viewState });
    }
    const { viewStatePieces, viewStates } = logs.take();
    for (const { piece } of viewStatePieces) track.addPiece(piece);
    for (const { atUs, json } of viewStates) track.add(atUs, json);
    if (round % 2 === 1) {
      // Far back, or within the newest faces, or just behind the last of a piece.
      const endOfPiece = (plain[(plain.length & ~255) - 1]?.atUs ?? 0) + 1;
      nowUs = [roll.between(0, nowUs), Math.max(0, nowUs - 9), endOfPiece][round % 3] as number;
      logs.rewind(nowUs - 1);
      track.cut(nowUs);
      plain = plain.filter(({ atUs }) => atUs < nowUs);
    }
    expect(track.isEmpty).toBe(plain.length === 0);
    for (let i = 0; i < 20; i += 1) {
      const us = roll.between(0, nowUs + 1);
      const found = track.at(us);
      expect(found).toEqual(plain.findLast(({ atUs }) => atUs <= us)?.viewState);
      // React asks twice and wants the same object.
      expect(track.at(us)).toBe(found);
    }
    const sought = revisionOf(
      (plain[roll.between(0, plain.length - 1)] ?? { viewState: viewStateOf(0) }).viewState,
    );
    const turn = track.firstTurn((viewState) => revisionOf(viewState) >= sought);
    const first = plain.findIndex(({ viewState }) => revisionOf(viewState) >= sought);
    expect(turn).toEqual(first > 0 ? plain[first] : undefined);
  }
});
