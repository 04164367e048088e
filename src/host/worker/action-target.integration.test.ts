import { describe, expect, test } from 'vitest';
import type { Action } from '../../protocol/action.ts';
import type { MessageTarget } from '../../protocol/fault.ts';
import type { HopEvent } from '../../protocol/trace.ts';
import { translatorFor } from '../../ui/kit/i18n.ts';
import { Monkey } from '../testing/monkey.ts';

const RUN: Action = { kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx:1.27' };
const delayed = (hop: number, aim?: MessageTarget): Action => ({
  kind: 'fault',
  fault: { kind: 'delay-message', hop, delayInUs: 700_000, ...(aim === undefined ? {} : { aim }) },
});

/** A run with one message on its way at `atUs` whose equals are on their way too. */
function withMessage(): { readonly hop: HopEvent; readonly atUs: number; readonly aim: MessageTarget } {
  const monkey = new Monkey(1);
  monkey.act(RUN);
  monkey.wait(3_000_000);
  const hops = monkey.trace.foreground.filter((event) => event.kind === 'hop');
  for (const hop of hops) {
    const atUs = hop.dueAtUs - 1;
    const { from, to, verb, subject } = hop;
    const nth = monkey.trace
      .hopsInFlight(atUs)
      .filter((o) => o.from === from && o.to === to && o.verb === verb && o.subject === subject)
      .indexOf(hop);
    if (nth > 0) return { hop, atUs, aim: { from, to, verb, subject, nth } };
  }
  throw new Error('no two equal messages are on their way together');
}

describe('an act on one message', () => {
  const { hop, atUs, aim } = withMessage();

  function afterActing(action: Action): { readonly hash: string; readonly said: readonly string[] } {
    const monkey = new Monkey(1);
    monkey.act(RUN);
    monkey.wait(atUs - monkey.nowUs);
    const updates = monkey.send({ kind: 'act', atUs, playedToUs: atUs, action });
    monkey.wait(3_000_000);
    const t = translatorFor('en');
    const said = updates.flatMap((u) => (u.kind === 'refused' ? [u.text ? t.say(u.text) : u.message] : []));
    return { hash: monkey.hash(), said };
  }

  test('is written down with what the message was', () => {
    const monkey = new Monkey(1);
    monkey.act(RUN);
    monkey.wait(atUs - monkey.nowUs);
    monkey.act(delayed(hop.id));
    expect(monkey.current().journal.at(-1)?.action).toEqual(delayed(hop.id, aim));
  });

  test('finds it where events are numbered otherwise, and tells it from its equals', () => {
    const meant = afterActing(delayed(hop.id)).hash;
    expect(afterActing(delayed(hop.id, aim)).hash).toBe(meant);
    expect(afterActing(delayed(3, aim)).hash).toBe(meant);
    expect(afterActing(delayed(999_999_999, aim)).hash).toBe(meant);
    expect(afterActing(delayed(3, { ...aim, nth: aim.nth - 1 })).hash).not.toBe(meant);
  });

  test('is left out and said when no such message is on its way; what is undone then is still what was meant', () => {
    const gone = delayed(3, { ...aim, verb: 'MsgNever' });
    const { hash, said } = afterActing(gone);
    expect(said).toEqual([
      expect.stringMatching(/^Skipped an action on the MsgNever message from .* not in flight/),
    ]);
    const untouched = new Monkey(1);
    untouched.act(RUN);
    untouched.wait(atUs - untouched.nowUs + 3_000_000);
    expect(hash.split(' ')[1]).toBe(untouched.hash().split(' ')[1]);

    const monkey = new Monkey(1);
    monkey.act(RUN);
    monkey.send({ kind: 'act', atUs: monkey.nowUs, playedToUs: monkey.nowUs, action: gone });
    monkey.send({ kind: 'undo' });
    expect(monkey.current().journal.map(({ action }) => action)).toEqual([RUN]);
  });

  test('or on a part or a machine that this world does not have', () => {
    const cut = afterActing({ kind: 'fault', fault: { kind: 'cut', a: 'etcd-1', b: 'coredns' } });
    expect(cut.said).toEqual(['Skipped an action on etcd-1 – coredns: this cluster has no such component.']);
    const off = afterActing({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-9' } });
    expect(off.said).toEqual(['Skipped an action on node-9: this cluster has no such component.']);
  });
});

test('a machine without a name, as a torn link may have it, is no machine', () => {
  const monkey = new Monkey(1);
  const updates = monkey.send({
    kind: 'act',
    atUs: monkey.nowUs,
    playedToUs: monkey.nowUs,
    action: { kind: 'fault', fault: { kind: 'power-off', machine: '' } },
  });
  expect(updates.some((update) => update.kind === 'refused')).toBe(true);
});
