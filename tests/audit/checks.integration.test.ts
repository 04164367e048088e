/** Each check passes a true story, and reports a falsified copy of it. */
import { expect, test } from 'vitest';
import { citedText, countOf, fact, phrasing } from '../../src/protocol/cited-text.ts';
import { type Evidence, inferred, observed, stored } from '../../src/protocol/evidence.ts';
import { openStoryHarness } from '../../src/ui/narration/story/testing/story-harness.ts';
import { perform } from '../../src/ui/scene/testing/cases.ts';
import type { CheckName, HeldFrame, Item, Wire } from './checks/input.ts';
import { auditFrames, heldFramesOf, problemsOf, storyPicturesOf } from './held-frames.ts';

const run = openStoryHarness(42, 'standard');
const { trace } = run;

function play(line: string): readonly HeldFrame[] {
  const action = perform(run, line);
  return heldFramesOf(trace, storyPicturesOf(run, action));
}

const first = play('kubectl run demo --image=nginx:1.26');
const again = play('kubectl delete pod demo && kubectl run demo --image=nginx:1.27');
const creation = play('kubectl create deployment shop --image=nginx:1.26 --replicas=4');
const rollout = play('kubectl set image deployment/shop nginx=nginx:1.27');

function stepOf(story: readonly HeldFrame[], code: string): HeldFrame {
  const frame = story.find(({ captions }) => captions[0]?.code === code);
  if (frame === undefined) throw new Error(`No step says ${code}.`);
  return frame;
}

const bind = stepOf(creation, 'stage.bind.what');
const podOfBind = bind.items.find(({ id }) => id.startsWith('record:pods/'))?.evidence as Evidence;
const sandbox = stepOf(again, 'scene.run.sandbox');

const withItems = (frame: HeldFrame, change: (item: Item) => Item): HeldFrame => ({
  ...frame,
  items: frame.items.map(change),
});
const withWires = (frame: HeldFrame, change: (wire: Wire) => Wire): HeldFrame => ({
  ...frame,
  wires: frame.wires.map(change),
});

const reworded = (frame: HeldFrame, replacements: Readonly<Record<string, string>>): HeldFrame =>
  withItems(frame, (item) => {
    const text = replacements[item.paint?.text ?? ''];
    return text === undefined ? item : { ...item, paint: { kind: 'text', ...item.paint, text } };
  });

const isPodRecord = ({ id }: Item): boolean => id.startsWith('record:pods/') && !id.includes(' ');
const oldCall = stepOf(first, 'scene.run.sandbox').wires.find(({ id }) => id.startsWith('arrow:'))?.evidence;

/** One card for every Pod that the Deployment has ever had, as each was when it was new. */
function withAllPods(frame: HeldFrame): HeldFrame {
  const keys = new Set(
    trace.objectWrites.map(({ key }) => key).filter((key) => key.startsWith('pods/default/shop-')),
  );
  const cards = [...keys].map(
    (key): Item => ({
      id: `pod:${key}`,
      parent: '',
      rect: { x: 0, y: 0, width: 1, height: 1 },
      evidence: stored(key, trace.objectHistory(key)[0]?.object as Parameters<typeof stored>[1]),
    }),
  );
  return { ...frame, items: cards };
}

const asInference = (evidence: Evidence | undefined): Evidence | undefined =>
  evidence?.kind === 'observed' ? inferred('would-send', [observed(bind.action ?? 0)]) : evidence;

const FALSEHOODS: readonly (readonly [what: string, check: CheckName, frames: readonly HeldFrame[]])[] = [
  [
    'a card without evidence',
    'citations',
    [withItems(bind, (item) => (isPodRecord(item) ? { ...item, evidence: undefined } : item))],
  ],
  ['an object from the future', 'citations', [{ ...bind, atUs: 0 }]],
  [
    'an arrow that points backwards',
    'ends',
    [withWires(bind, (wire) => ({ ...wire, points: wire.points.toReversed() }))],
  ],
  [
    'an arrow to another node',
    'ends',
    [
      withItems(bind, (item) =>
        item.target?.id.startsWith('kubelet/')
          ? { ...item, target: { kind: 'part', id: 'kubelet/node-9' } }
          : item,
      ),
    ],
  ],
  ['another verb', 'verbs', [reworded(bind, { 'bind ×4': 'delete ×4' })]],
  ['another number of requests', 'verbs', [reworded(bind, { 'bind ×4': 'bind ×3' })]],
  ['a watch event before its write', 'order', [reworded(bind, { 1: '2', 2: '1' })]],
  ['one number twice', 'order', [reworded(bind, { 2: '1' })]],
  ['steps in the wrong order', 'order', creation.slice(0, -1).toReversed()],
  [
    'the start of a Pod that the command deletes',
    'order',
    [withWires(sandbox, (wire) => (wire.span ? { ...wire, evidence: oldCall } : wire))],
  ],
  [
    'a call for another Pod of the same name',
    'uids',
    [withWires(sandbox, (wire) => (wire.span ? { ...wire, evidence: oldCall } : wire))],
  ],
  [
    'a Pod on another node',
    'values',
    [reworded(bind, { 'node-1': 'node-2', 'node-2': 'node-3', 'node-3': 'node-1' })],
  ],
  ['another replica count', 'values', [reworded(bind, { 4: '5' })]],
  [
    'another count of Pods',
    'counts',
    [
      withItems(bind, (item) =>
        item.evidence?.kind === 'count' ? { ...item, paint: { kind: 'text', text: '×9' } } : item,
      ),
    ],
  ],
  ['more Pods than a rollout ever had', 'counts', [withAllPods(stepOf(rollout, 'stage.rollout.done.what'))]],
  [
    'another name in a caption',
    'captions',
    [{ ...bind, captions: [citedText('a', { name: fact('checkout', podOfBind) })] }],
  ],
  [
    'another number in a caption',
    'captions',
    [{ ...bind, captions: [citedText('a', { n: fact(7777, podOfBind) })] }],
  ],
  [
    'a count in a caption that is one too high',
    'captions',
    [{ ...bind, captions: [citedText('a', { n: { ...countOf([podOfBind]), value: 2 } })] }],
  ],
  [
    'a name in a caption without evidence',
    'captions',
    [{ ...bind, captions: [citedText('a', { name: phrasing('shop') })] }],
  ],
  [
    'a request that was sent, as an inference',
    'inferred',
    [withWires(bind, (wire) => ({ ...wire, evidence: asInference(wire.evidence) }))],
  ],
];

test.each(Object.entries({ first, again, creation, rollout }))('the story "%s" is true', (_, frames) => {
  expect(problemsOf(auditFrames(trace, frames))).toEqual([]);
});

test.each(FALSEHOODS)('the audit reports %s', (_, check, frames) => {
  expect(auditFrames(trace, frames).findings.map((finding) => finding.check)).toContain(check);
});
