import { describe, expect, test } from 'vitest';
import { translatorFor } from '../../ui/kit/i18n.ts';
import { chromeTrace } from '../../ui/storage/export/chrome-trace.ts';
import { encodeMomentFile, decodeMomentFile } from '../../ui/storage/link/url-hash.ts';
import type { PlainObject } from '../../base/schema/mappings.ts';
import { MOMENT_BYTES_MAX, momentEntry } from '../../ui/storage/link/moment-in-trace.ts';
import type { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import { sampleUpdates } from '../../ui/session/testing/sample-trace.ts';
import { TraceWindow } from '../../ui/trace/trace-window.ts';
import { readMomentFile } from './read-moment-file.ts';

const [{ roster }, told] = sampleUpdates();
const window = new TraceWindow();
window.apply(told);

const recordWith = (line: string): PlainObject => ({
  release: '0.1.0',
  run: '0123abcd',
  seed: 7,
  world: 'standard',
  acts: [[12_000_000, line]],
  atUs: 60_000_000,
  depth: 2,
  locale: 'en',
});
const record = recordWith(String.raw`echo '"traceEvents":[ "kubeOrreryMoment":"" 网 \'\\`);
const moment = decodeMomentFile(encodeMomentFile(record));

const traceOf = (carried: PlainObject | null) =>
  chromeTrace(window, { fromUs: 0, toUs: 60_000_000 }, { roster, title: 'x', carried: momentEntry(carried) });
const trace = traceOf(record);
const text = JSON.stringify(trace);
const read = (content: string) => readMomentFile(new Blob([content]));

describe('a file', () => {
  test('that is a trace gives the same moment as the moment’s own file, also when a tool has indented it', async () => {
    expect(await read(encodeMomentFile(record))).toEqual(moment);
    expect(await read(text)).toEqual(moment);
    expect(await read(JSON.stringify(trace, null, 2))).toEqual(moment);
  });

  test('that is a trace opens however many events follow', async () => {
    const event = { ...trace.traceEvents[0], name: 'x'.repeat(MOMENT_BYTES_MAX) };
    expect(await read(JSON.stringify({ ...trace, traceEvents: [event] }))).toEqual(moment);
  });

  test.each([
    [
      'a foreign trace',
      () => JSON.stringify({ traceEvents: trace.traceEvents }),
      'comes from another program',
    ],
    ['a bare list of events', () => JSON.stringify(trace.traceEvents), 'comes from another program'],
    ['a trace of too long a run', () => JSON.stringify(traceOf(null)), 'saved without'],
    [
      'a trace of too large a moment',
      () => JSON.stringify(traceOf(recordWith('网'.repeat(MOMENT_BYTES_MAX / 2)))),
      'saved without',
    ],
    ['a trace that ends in its moment', () => text.slice(0, 80), 'truncated'],
    ['large and something else', () => `{"a":"${'x'.repeat(MOMENT_BYTES_MAX)}"}`, 'is 6 MB'],
    ['other JSON', () => '{"a":1}', 'is not a saved'],
  ])('that is %s is refused with the cause', async (_name, content, words) => {
    const said = await read(content()).catch((error: UnreadableLinkError) =>
      translatorFor('en').say(error.text),
    );
    expect(said).toContain(words);
  });
});
