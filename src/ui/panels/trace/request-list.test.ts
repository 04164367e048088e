import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { TextProvider } from '../../kit/i18n.ts';
import { TooltipLayer } from '../../kit/tooltip.tsx';
import { SessionProvider } from '../../session/hooks.ts';
import { memoryJournal } from '../../storage/journal.ts';
import { sampleRoster } from '../../session/testing/sample-view-states.ts';
import { samplePort } from '../../session/testing/sample-port.ts';
import { Session } from '../../session/session.ts';
import { RequestList } from './request-list.tsx';
import { followedUs, requestRows, requestsAround } from './request-rows.ts';

async function sessionAt(us: number): Promise<Session> {
  const session = new Session({
    port: samplePort(),
    frames: { nowInMs: () => 0, request: () => () => undefined },
    journal: memoryJournal(),
    seed: 1,
    preset: 'sample',
    settings: { playheadUs: us, roster: sampleRoster },
  });
  await session.start();
  await new Promise((done) => setTimeout(done, 0));
  session.playhead.pause();
  session.playhead.seek(us);
  return session;
}

function draw(session: Session): string {
  const layer = createElement(TooltipLayer, null as never, createElement(RequestList));
  const texts = createElement(TextProvider, { locale: 'en' } as never, layer);
  return renderToStaticMarkup(createElement(SessionProvider, { session } as never, texts));
}

it('marks the message that was sent last, and only that one, wherever the playhead stands', async () => {
  const session = await sessionAt(12_006_000);
  const hops = session.trace.hops.filter((hop) => hop.role !== 'answer' && !hop.background);
  for (const us of [hops[0]!.atUs, hops[3]!.atUs, hops.at(-1)!.atUs]) {
    session.playhead.seek(us);
    const marked = draw(session)
      .split('<tr')
      .filter((row) => row.includes('aria-current="step"'));
    expect(marked).toHaveLength(1);
    const last = hops.findLast((hop) => hop.atUs <= us)!;
    expect(marked[0]).toContain((last.atUs / 1000).toFixed(3));
    expect(marked[0]).toContain(last.verb);
  }
});

it('has no current row before the first message, nor where a filter fits nothing', async () => {
  const session = await sessionAt(12_006_000);
  const { hops } = session.trace;
  expect(requestRows(hops, 12_006_000, { wire: 'docker', verb: '' })).toEqual({ later: [], played: [] });
  expect(requestRows(hops, 0, { wire: '', verb: '' }).played).toEqual([]);
});

it('keeps the latest requests in the list and in the trace view long after they ended', async () => {
  const { foreground, foregroundEndUs } = (await sessionAt(0)).trace;
  const laterUs = foregroundEndUs + 600_000_000;
  const requests = requestsAround(foreground, laterUs);
  expect(requests.map((hop) => hop.verb)).toContain('POST');
  expect(followedUs(foreground, laterUs, 40_000)).toBe(requests.at(-1)?.atUs);
  const busyUs = (requests[0]?.atUs ?? 0) + 1;
  expect(followedUs(foreground, busyUs, 40_000)).toBe(busyUs);
});
