import { expect, test } from 'vitest';
import { Frames, openSession } from '../../learn/player/testing/run-lesson.ts';
import { library, savePlaylist } from './library.ts';
import type { PlaylistItem } from './playlist.ts';
import { activeRun, presentPlaylist } from './run.ts';

const slide = (title: string): PlaylistItem => ({
  kind: 'slide',
  slide: title,
  caption: '',
  minutes: 1,
  notes: '',
});

test('a playlist that is being presented follows its edits, and no others', async () => {
  const session = await openSession(1, 'nodes-1', new Frames());
  const playlist = { title: 'Week 1', items: [slide('A'), slide('B')] };
  savePlaylist(playlist);
  const id = library.getState().selected;
  await presentPlaylist(session, playlist, 1);
  const edit = (...titles: readonly string[]) => savePlaylist({ ...playlist, items: titles.map(slide) }, id);

  edit('New', 'A', 'B', 'C');
  expect(activeRun(session)).toMatchObject({
    index: 2,
    item: slide('B'),
    playlist: { items: { length: 4 } },
  });
  edit('New', 'A', 'Corrected', 'C');
  expect(activeRun(session)).toMatchObject({ index: 2, item: slide('Corrected') });
  savePlaylist({ title: 'Week 2', items: [] }, 'architecture');
  expect(activeRun(session)?.playlist.title).toBe('Week 1');
  edit();
  expect(activeRun(session)).toBeNull();
});
