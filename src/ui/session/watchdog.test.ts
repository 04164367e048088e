import { expect, test } from 'vitest';
import type { Update } from '../../protocol/update.ts';
import { watchPort } from './watchdog.ts';

function watched(isHeld = () => false) {
  let nowMs = 0;
  let look: () => void = () => undefined;
  let speak: (update: Update) => void = () => undefined;
  const heard: string[] = [];
  const slowStarts: boolean[] = [];
  const port = watchPort(
    { post: () => undefined, respawn: () => undefined, onUpdate: (listen) => (speak = listen), isHeld },
    {
      nowInMs: () => nowMs,
      every: (fn) => {
        look = fn;
        return () => undefined;
      },
      onBusy: (busy) => heard.push(busy ? 'busy' : 'free'),
      onSlowStart: (isSlow) => slowStarts.push(isSlow),
      onHang: () => heard.push('hang'),
    },
  );
  port.onUpdate(() => undefined);
  const wait = (ms: number) => {
    for (let i = 0; i < ms; i += 250) {
      nowMs += 250;
      look();
    }
  };
  const sleep = (ms: number) => {
    nowMs += ms;
    look();
  };
  return {
    port,
    heard,
    slowStarts,
    wait,
    sleep,
    say: (update: Update = { kind: 'frontier', id: 1, branch: '', frontierUs: 0 }) => speak(update),
  };
}

test('an engine that is asked nothing may be silent', () => {
  const { heard, wait } = watched();
  wait(60_000);
  expect(heard).toEqual([]);
});

test('after two seconds without an answer it is busy, and free as soon as it speaks', () => {
  const { port, heard, wait, say } = watched();
  port.post({ kind: 'undo', id: 1 });
  wait(2_500);
  say();
  expect(heard).toEqual(['busy', 'free']);
});

test('an engine that has never spoken is reported as slow within seconds, until it speaks', () => {
  const { port, slowStarts, wait, say } = watched();
  port.post({ kind: 'undo', id: 1 });
  wait(9_000);
  expect(slowStarts).toEqual([true]);
  say();
  port.post({ kind: 'undo', id: 2 });
  wait(9_000);
  expect(slowStarts).toEqual([true, false]);
});

test('an engine that waits for a slow download is busy, but not hung', () => {
  const { port, heard, wait, say } = watched();
  say();
  port.post({ kind: 'undo', id: 1 });
  for (let i = 0; i < 30; i += 1) {
    wait(2_000);
    say({ kind: 'downloading' });
  }
  expect(heard).toEqual(['busy']);
});

test('an engine whose commands are held back is neither slow nor hung', () => {
  const { port, heard, slowStarts, wait } = watched(() => true);
  port.post({ kind: 'undo', id: 1 });
  wait(200_000);
  expect([...heard, ...slowStarts]).toEqual([]);
});

test('after ten seconds it counts as hung, once', () => {
  const { port, heard, wait } = watched();
  port.post({ kind: 'undo', id: 1 });
  wait(30_000);
  expect(heard).toEqual(['busy', 'free', 'hang']);
});

test('a laptop that slept is not held against the engine', () => {
  const { port, heard, sleep } = watched();
  port.post({ kind: 'undo', id: 1 });
  sleep(3_600_000);
  expect(heard).toEqual([]);
});

test('a long replay is no hang, though something else is asked meanwhile', () => {
  const { port, heard, wait, say } = watched();
  const record = { version: 2, seed: 1, preset: 'standard', steps: [] } as const;
  port.post({ kind: 'start', id: 1, record, untilUs: 0 });
  say({ kind: 'started', id: 1, roster: [], links: [], charts: [], epochSeconds: 0, branch: 'main' });
  port.post({ kind: 'run', id: 2, untilUs: 1, eventsMax: 1 });
  wait(60_000);
  const nothing = { events: [], viewStates: [], objects: [], faults: [], hash: '' };
  say({ kind: 'trace', branch: 'main', rewindToUs: -1, keptEvents: 0, ...nothing, frontierUs: 0 });
  expect(heard).toEqual(['busy', 'free']);
  port.post({ kind: 'run', id: 3, untilUs: 2, eventsMax: 1 });
  wait(11_000);
  expect(heard).toEqual(['busy', 'free', 'busy', 'free', 'hang']);
});

test('a page whose looks come late gives the engine more time', () => {
  const { port, heard, sleep } = watched();
  port.post({ kind: 'undo', id: 1 });
  for (let i = 0; i < 10; i += 1) sleep(2_000);
  expect(heard).toEqual(['busy']);
});

test('a run that hangs is noticed, although the command before it was answered', () => {
  const { port, heard, wait, say } = watched();
  port.post({ kind: 'undo', id: 1 });
  port.post({ kind: 'run', id: 2, untilUs: 1, eventsMax: 1 });
  say({ kind: 'branches', id: 1, current: 'main', branches: [] });
  wait(11_000);
  expect(heard).toContain('hang');
});

test('a seek that reports progress is no hang, until the reports stop', () => {
  const { port, heard, wait, say } = watched();
  port.post({ kind: 'open-at', id: 1, atUs: 60 });
  for (let atUs = 0; atUs < 30; atUs += 1) {
    wait(1_000);
    say({ kind: 'progress', progress: { fromUs: 0, atUs, toUs: 60 } });
  }
  expect(heard).toEqual([]);
  wait(11_000);
  expect(heard).toContain('hang');
});

test('a snapshot that waits for storage is no hang', () => {
  const { port, heard, wait } = watched();
  port.post({ kind: 'save-snapshot', id: 1, key: { session: 'standard 1', release: '1.0.0' }, atUs: 0 });
  wait(60_000);
  expect(heard).toEqual([]);
});

test('a step that hangs in a replay is noticed after 30 seconds', () => {
  const { port, heard, wait, say } = watched();
  port.post({
    kind: 'start',
    id: 1,
    record: { version: 2, seed: 1, preset: 'standard', steps: [] },
    untilUs: 0,
  });
  say({ kind: 'started', id: 1, roster: [], links: [], charts: [], epochSeconds: 0, branch: 'main' });
  say({ kind: 'step-begun', count: 1 });
  wait(29_000);
  expect(heard).not.toContain('hang');
  wait(2_000);
  expect(heard).toContain('hang');
});
