import { expect, test } from 'vitest';
import type { EditorRequest, OpenFile } from '../../../../protocol/terminal.ts';
import { Drafts } from '../../../storage/drafts.ts';
import { FileBuffer, isModified } from './file-buffer.ts';

const drafts = new Drafts();

function open(path: string, text = 'a\n') {
  const file: OpenFile = {
    keys: 'vim',
    host: '',
    path,
    text,
    isNew: false,
    line: 1,
    openedAtUs: 0,
    saves: 0,
    error: '',
  };
  const sent: EditorRequest[] = [];
  return { file, sent, buffer: new FileBuffer(file, drafts, (request) => sent.push(request)) };
}

test('closing with unsaved changes asks or refuses', () => {
  const { buffer, sent } = open('/closing');
  buffer.setText('b');
  buffer.close('refuse');
  buffer.close('ask');
  expect([sent, buffer.state.notice, buffer.state.question]).toEqual([
    [],
    'quitRefused',
    { kind: 'unsaved' },
  ]);
});

test('quitting waits for the save before it, and is dropped if that fails', () => {
  const { buffer, file, sent } = open('/waiting');
  buffer.setText('b');
  buffer.save();
  buffer.close('refuse');
  buffer.setFile({ ...file, saves: 1, error: 'Read-only file system' });
  expect([sent.length, isModified(buffer.state)]).toEqual([1, true]);
  buffer.save();
  buffer.close('refuse');
  buffer.setFile({ ...file, saves: 2, text: 'b\n' });
  expect(sent.slice(1)).toEqual([
    { save: { path: '/waiting', text: 'b\n' }, closes: false },
    { closes: true },
  ]);
});

test('unsaved text comes back, but does not replace a file that has changed since', () => {
  const { buffer } = open('/draft');
  buffer.setText('b');
  buffer.dispose();
  expect(open('/draft').buffer.state).toMatchObject({ text: 'b', notice: 'restored' });
  expect(open('/draft', 'c\n').buffer.state).toMatchObject({ text: 'c', olderDraft: 'b' });
  open('/draft').buffer.discardAndClose();
  expect(open('/draft').buffer.state).toMatchObject({ text: 'a', notice: null });
});

test('an untouched file keeps its line ends, and follows saves that are replayed', () => {
  const { buffer, file } = open('/untouched', 'a\r\nb');
  expect(buffer.content).toBe('a\r\nb');
  buffer.setFile({ ...file, saves: 1, text: 'c\n' });
  expect([buffer.state.text, isModified(buffer.state)]).toEqual(['c', false]);
});
