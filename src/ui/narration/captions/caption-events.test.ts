import { describe, expect, test } from 'vitest';
import type { TraceEvent } from '../../../protocol/trace.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { captionForEvent } from './caption-events.ts';
import { sampleUpdates } from '../../session/testing/sample-trace.ts';
import { TraceWindow } from '../../trace/trace-window.ts';

await loadCatalog('zh-CN');

/** The caption texts of every event in the sample trace. */
function sampleCaptions() {
  const trace = new TraceWindow();
  trace.apply(sampleUpdates()[1]);
  return trace.foreground.map((event) => {
    const { rule, params } = captionForEvent(trace, event);
    return { what: { code: `captions.${rule}.what`, params }, why: { code: `captions.${rule}.why`, params } };
  });
}

describe('event captions', () => {
  test.each([
    'kubectl sends a POST for Pod web.',
    'kube-apiserver sends etcd a write for Pod web.',
    'The etcd leader replicates the entry to etcd-3.',
    'etcd-2 writes the entry to disk.',
    'kubectl gets the response: 201.',
    'The scheduler gets a watch event for Pod web.',
    'The scheduler binds Pod web to its node.',
    'kubelet (node-2) gets a watch event for Pod web.',
  ])('include: %s', (expected) => {
    expect(sampleCaptions().map(({ what }) => translatorFor('en').say(what))).toContain(expected);
  });

  test.each(['en', 'zh-CN'] as const)('exist in %s with every placeholder filled', (locale) => {
    const t = translatorFor(locale);
    for (const text of sampleCaptions().flatMap(({ what, why }) => [what, why])) {
      expect(t.has(text.code)).toBe(true);
      expect(t.say(text)).not.toMatch(/[{}]/);
    }
  });

  test('exist for every kind of event, known or not', () => {
    const base = { id: 1, atUs: 0, cause: 0, background: false };
    const odd: TraceEvent[] = [
      { ...base, kind: 'phase', part: 'x', chart: 'odd', subject: '', from: 'a', to: 'b' },
      {
        ...base,
        kind: 'object',
        part: 'x',
        verb: 'DELETED',
        key: 'widgets.example.com/default/w',
        resourceVersion: 3,
        manager: '',
      },
      {
        ...base,
        kind: 'log',
        part: 'containerd/node-1',
        source: 'pods/default/web/nginx',
        stream: 'stdout',
        text: 'hello',
      },
      { ...base, kind: 'note', part: 'x', code: 'odd.code', params: {}, of: 0 },
      {
        ...base,
        kind: 'hop',
        from: 'a',
        to: 'b',
        wire: 'etcd',
        verb: 'Odd',
        label: '',
        dueAtUs: 5,
        role: 'request',
        exchange: 1,
        subject: '',
        sizeInBytes: 0,
      },
    ];
    const t = translatorFor('en');
    for (const event of odd) {
      const line = captionForEvent(new TraceWindow(), event);
      expect(t.say({ code: `captions.${line.rule}.what`, params: line.params })).not.toMatch(
        /[{}]|captions\./,
      );
    }
  });
});
