import { describe, expect, test } from 'vitest';
import { namespaceTerminating } from '../../kube/api/status.ts';
import { runUntil, scriptedPart, testSimulator } from '../sim/testing/harness.ts';
import type { Part } from '../sim/part.ts';
import type { HttpRequest } from '../wires/http.ts';
import { type Action, type Controller, NOTHING_TO_DO, type Plan } from './controller.ts';
import { createInformers } from './informer.ts';
import { createLoop, handleLoop, type LoopState, startLoop, processWorkQueue } from './reconcile.ts';
import { fakeApiserver } from './testing/fake-apiserver.ts';

const SECOND = 1_000_000;
const client = {
  name: 'test',
  channel: 0,
  apiserver: 'api',
  userAgent: 'test/v1',
  credential: 'x',
  qps: 0,
  burst: 0,
};

/** A part that runs nothing but this controller, whose one key is looked at every ten seconds. */
function running(
  controller: Pick<Controller<number>, 'reconcile' | 'proceed' | 'retriesMax'>,
): Part<LoopState<number>> {
  const whole: Controller<number> = {
    name: 'test',
    workers: 1,
    informers: [],
    initial: 0,
    periodic: [{ key: 'it', everyInUs: 10 * SECOND }],
    observe: (memory) => ({ memory, keys: [] }),
    begun: (memory, _key, plan) => (plan.remember as number | undefined) ?? memory,
    ...controller,
  };
  const caches = createInformers(client, []);
  return {
    ...(scriptedPart('loop') as unknown as Part<LoopState<number>>),
    start: (_disk, context) =>
      processWorkQueue(whole, startLoop(whole, createLoop(whole, client), context), caches, context),
    handle: (state, delivery, context) =>
      processWorkQueue(whole, handleLoop(whole, state, delivery, caches, context).loop, caches, context),
  };
}

/** What the controller asked for, each with its second, and its memory at the end. */
function play(
  controller: Parameters<typeof running>[0],
  answer: (request: HttpRequest) => { readonly code: number; readonly body: unknown },
  seconds: number,
) {
  const asked: string[] = [];
  const api = fakeApiserver('api', {
    intercept: (request) => {
      asked.push(`${request.method} ${request.path}`);
      return answer(request);
    },
  });
  const simulator = testSimulator([api, running(controller)] as never);
  runUntil(simulator, seconds * SECOND);
  return { asked, memory: (simulator.states[1] as LoopState<number>).memory };
}

const action = (method: Action['method'], path: string): Action => ({ method, path, subject: path });
const plan = (actions: readonly Action[], more: Partial<Plan> = {}): Plan => ({
  batches: [{ actions }],
  saw: [],
  ...more,
});

describe('a controller’s loop', () => {
  test('plans on from the answers, and looks again when its time has come', () => {
    const { asked, memory } = play(
      {
        reconcile: () => plan([action('GET', '/a')], { then: 'read' }),
        proceed: (_key, view, then, [read]) =>
          plan([action('DELETE', `/${String(then)}-${read?.code}`)], { remember: view.memory + 1 }),
      },
      () => ({ code: 200, body: {} }),
      25,
    );
    expect(asked).toEqual(Array.from({ length: 3 }, () => ['GET /a', 'DELETE /read-200']).flat());
    expect(memory).toBe(3);
  });

  test('comes back with back-off when something is wrong that no request told', () => {
    let looks = 0;
    const reconcile = () => {
      looks += 1;
      return looks < 4 ? { ...NOTHING_TO_DO, failure: 'not yet' } : NOTHING_TO_DO;
    };
    play({ reconcile }, () => ({ code: 200, body: {} }), 5);
    expect(looks).toBe(4);
  });

  test('drops a key that has failed too often until something makes it look again', () => {
    const atSeconds: number[] = [];
    const reconcile = (_key: string, { nowUs }: { readonly nowUs: number }) => {
      atSeconds.push(Math.floor(nowUs / SECOND));
      return { ...NOTHING_TO_DO, failure: 'never' };
    };
    play({ reconcile, retriesMax: 3 }, () => ({ code: 200, body: {} }), 15);
    expect(atSeconds).toEqual([0, 0, 0, 0, 10, 10, 10, 10]);
  });

  test('does not try again what its dying namespace refuses, and tells no Event of it', () => {
    const onFailure = {
      object: { kind: 'X' },
      type: 'Warning',
      reason: 'Failed',
      message: '{error}',
    } as const;
    const refusal = namespaceTerminating({ group: '', plural: 'pods' }, 'a', 'shop');
    const create: Action = { ...action('POST', '/pods'), onFailure };
    const refused = (code: number, body: unknown) =>
      play({ reconcile: () => plan([create]) }, () => ({ code, body }), 5);
    expect(refused(403, refusal).asked).toEqual(['POST /pods']);
    expect(refused(403, { ...refusal, details: {} }).asked.length).toBeGreaterThan(5);
  });
});
